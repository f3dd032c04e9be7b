#!/usr/bin/env bash
# Runs a Docker engine until its stdin closes. Start it through isolate.sh. When the engine answers at $STATE/docker.sock, it prints
# $STATE.
#
#   docker.sh [DIRECTORY]
#
# DIRECTORY holds the unpacked packages of another engine, which runs in place of the machine's, with the containerd image store.
set -euo pipefail
packages=${1:-}
cd "$STATE"

# A new network namespace may inherit these from the machine.
for family in ipv4 ipv6; do echo 0 >"/proc/sys/net/$family/conf/all/forwarding"; done

features={}
if [ -n "$packages" ]; then
  mount -t overlay overlay -o "lowerdir=$packages/usr:/usr" /usr
  features='{ "containerd-snapshotter": true }'
fi
cat >daemon.json <<END
{
  "hosts": ["unix://$STATE/docker.sock"],
  "features": $features,
  "exec-opts": ["native.cgroupdriver=cgroupfs"],
  "cgroup-parent": "$CGROUP_PARENT"
}
END

dockerd --config-file daemon.json >engine.log 2>&1 </dev/null &
until docker --host "unix://$STATE/docker.sock" version >/dev/null 2>&1; do
  if ! kill -0 $! 2>/dev/null; then
    tail -n 20 engine.log >&2
    exit 1
  fi
  sleep 0.2
done

echo "$STATE"
cat >/dev/null
