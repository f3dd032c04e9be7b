#!/usr/bin/env bash
# Runs a command with DOCKER_HOST set to a new Podman service. Start it through isolate.sh.
#
#   with-podman.sh PREFIX ARCHIVE COMMAND…
#
# PREFIX is a conda environment with podman, and ARCHIVE holds the images to load. Needs Debian's catatonit and aardvark-dns.
set -euo pipefail
prefix=$1 archive=$2
shift 2

mkdir -p "$STATE/config/containers"
cp "$prefix/etc/containers/policy.json" "$STATE/config/containers/"
ln -s config "$STATE/.config"
cat >"$STATE/containers.conf" <<END
[containers]
default_ulimits = ["nofile=$(ulimit -Hn):$(ulimit -Hn)", "nproc=4096:4096"]
log_driver = "k8s-file"
[network]
network_backend = "netavark"
network_config_dir = "$STATE/networks"
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
helper_binaries_dir = ["$prefix/lib/podman", "/usr/lib/podman", "/usr/bin"]
END

podman() { HOME=$STATE PATH=$prefix/bin:$PATH CONTAINERS_CONF=$STATE/containers.conf command podman "$@"; }
export DOCKER_HOST=unix:///run/podman.sock
podman load --quiet --input "$archive" >&2
podman system service --time 0 "$DOCKER_HOST" &
until [ -S /run/podman.sock ]; do
  kill -0 $!
  sleep 0.2
done
"$@"
