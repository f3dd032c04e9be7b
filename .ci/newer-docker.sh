# Unpacks the Docker engine of Debian's unstable suite into a directory, without installing it.

# Takes the directory. Its `usr` gets the engine, and every package that the engine needs.
unpack_newer_docker() {
  local directory=$1 state=$1/apt package
  mkdir -p "$state"/{lists/partial,archives/partial,sources.d}
  : >"$state/status"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${FAULTLINE_DEBIAN_MIRROR:-http://deb.debian.org/debian} unstable main" \
    >"$state/sources.list"
  # With its own lists and an empty status, apt leaves the machine's alone, and downloads the C library too.
  local apt=(apt-get -qq -o Acquire::Retries=2 -o APT::Sandbox::User=root -o "Dir::State=$state" -o "Dir::State::status=$state/status"
    -o "Dir::Cache=$state" -o "Dir::Etc::SourceList=$state/sources.list" -o "Dir::Etc::SourceParts=$state/sources.d")
  "${apt[@]}" update --error-on=any &&
    "${apt[@]}" install -y --download-only --no-install-recommends docker.io >/dev/null ||
    fail "could not download docker.io from Debian's unstable suite (see the apt-get output above)"
  for package in "$state"/archives/*.deb; do dpkg-deb --extract "$package" "$directory"; done
  rm -rf "$state"
}
