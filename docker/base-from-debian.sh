#!/usr/bin/env bash
# Builds stand-ins for the default base images, for use when no image registry is reachable. Each has the packages and the
# user of the official slim Node.js image, and a copy of this machine's Node.js binary.
#
#   docker/base-from-debian.sh [TAG]         TAG defaults to faultline-base:debian
#
# TAG has Debian 13. TAG-12 has Debian 12, for the bundled systems and for other adapters with `debian: 12`.
# Does nothing if they were already built by this version of the script, with the same Node.js version and packages.
#
#   FAULTLINE_DEBIAN_MIRROR   the Debian mirror to use instead of the default
#   FAULTLINE_BASE_PACKAGES   extra packages, comma-separated
set -euo pipefail

tag=${1:-faultline-base:debian}

fail() {
  echo "base-from-debian: $*" >&2
  exit 1
}

case "$tag" in
-h | --help)
  sed -n '2,/^set/{/^# \{0,1\}/s/^# \{0,1\}//p}' "$0"
  exit 0
  ;;
-*) fail "unknown flag '$tag'; the only argument is the image tag" ;;
esac
[ $# -le 1 ] || fail "too many arguments; the only argument is the image tag"

missing=0
need() {
  command -v "$1" >/dev/null && return
  echo "base-from-debian: $1 not found; $2" >&2
  missing=1
}
need mmdebstrap "run: apt-get install mmdebstrap"
need docker "run: apt-get install docker.io"
need node "install Node.js, which is copied into the image"
[ "$missing" = 0 ] || exit 1
docker version >/dev/null 2>&1 ||
  fail "cannot connect to a Docker engine: $(docker version 2>&1 >/dev/null | tail -n 1)"

node=$(node -p 'process.execPath')
version=$("$node" --version)
packages=${FAULTLINE_BASE_PACKAGES:-}
made_from=$({ cat "$0"; echo "$version $packages"; } | sha256sum | cut -c 1-16)
# Like the official images, these have libatomic only if Node.js needs it.
if [[ $(ldd "$node") == *libatomic* ]]; then packages+=,libatomic1; fi

work=$(mktemp -d "${TMPDIR:-/tmp}/faultline-base.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
trap 'exit 129' HUP

# Takes the tag, the Debian suite, and further options for mmdebstrap.
build() {
  local tag=$1 suite=$2 built_from
  shift 2
  built_from=$(docker image inspect --format '{{ index .Config.Labels "faultline.base" }}' "$tag" 2>/dev/null || true)
  if [ "$built_from" = "$made_from" ]; then
    echo "$tag is up to date"
    return
  fi
  echo "building $tag from Debian $suite and Node.js $version"
  # Run node inside the chroot: a binary that needs this machine's libraries would otherwise fail later, with an obscure error.
  if ! mmdebstrap --quiet --variant=minbase --include="$packages" "$@" \
    --dpkgopt='path-exclude=/usr/share/man/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' \
    --dpkgopt='path-include=/usr/share/doc/*/copyright' \
    --customize-hook='chroot "$1" useradd --uid 1000 --user-group --create-home --shell /bin/bash node' \
    --customize-hook="upload '$node' /usr/local/bin/node" \
    --customize-hook='chmod 0755 "$1/usr/local/bin/node"' \
    --customize-hook='chroot "$1" /usr/local/bin/node --version >/dev/null' \
    "$suite" "$work/root.tar" ${FAULTLINE_DEBIAN_MIRROR:+"$FAULTLINE_DEBIAN_MIRROR"} >"$work/log" 2>&1; then
    tail -n 15 "$work/log" >&2
    fail "mmdebstrap failed (see its output above); check that a Debian mirror is reachable and that $node runs on Debian $suite"
  fi
  docker import \
    --change 'ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' \
    --change 'CMD ["node"]' \
    --change "LABEL faultline.base=$made_from" \
    --message 'Debian packages and a copy of Node' \
    "$work/root.tar" "$tag" >/dev/null
  echo "built $tag"
}

build "$tag" trixie
# Without this hook, apt would choose usrmerge, which brings in all of Perl.
build "$tag-12" bookworm --hook-dir=/usr/share/mmdebstrap/hooks/merged-usr
[ "$tag" = faultline-base:debian ] || echo "use them with FAULTLINE_BASE_IMAGE=$tag"
