#!/usr/bin/env bash
# Runs a command in new network, mount, PID, UTS, IPC and cgroup namespaces, with its own /run, /var/lib and cgroup root. A container
# engine in there cannot touch the machine's network or its other engines, and ends with the command. Needs root and cgroup v1.
#
#   isolate.sh COMMAND…      The command gets an empty directory in $STATE.
set -euo pipefail

controllers() { cut -d: -f2 /proc/self/cgroup | grep .; }

if [ "$1" = --inside ]; then
  shift
  mount --make-rshared /
  for directory in /run /var/log /dev/shm; do mount -t tmpfs none "$directory"; done
  mkdir "$STATE/lib"
  mount --bind "$STATE/lib" /var/lib
  mount -t sysfs none /sys
  mount -t tmpfs none /sys/fs/cgroup
  for controller in $(controllers); do
    mkdir "/sys/fs/cgroup/${controller#name=}"
    mount -t cgroup -o "${controller/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controller#name=}"
  done
  ip link set lo up
  # This shell stays the first process, so that it reaps orphans.
  "$@"
  exit
fi

STATE=$(mktemp -d /var/tmp/faultline-isolated.XXXXXX)
export STATE
groups=()
inner=

clean_up() {
  if [ -n "$inner" ]; then kill -KILL "$inner" 2>/dev/null || true; fi
  for group in "${groups[@]}"; do
    # A cgroup can be removed only after its processes have exited.
    for _ in $(seq 100); do
      if find "$group" -depth -type d -exec rmdir {} + 2>/dev/null; then break; fi
      sleep 0.1
    done
  done
  rm -rf "$STATE"
}
trap clean_up EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

while IFS=: read -r _ controller path; do
  [ -n "$controller" ] || continue
  group=/sys/fs/cgroup/${controller#name=}${path%/}/${STATE##*/}
  mkdir "$group"
  groups+=("$group")
  [ "$controller" != cpuset ] || for file in cpus mems; do cat "$group/../cpuset.$file" >"$group/cpuset.$file"; done
done </proc/self/cgroup

(
  for group in "${groups[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
  exec unshare --net --mount --pid --uts --ipc --cgroup --fork --kill-child --mount-proc bash "$0" --inside "$@"
) <&0 &
inner=$!
status=0
wait "$inner" || status=$?
inner=
exit "$status"
