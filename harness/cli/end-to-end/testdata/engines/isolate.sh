#!/usr/bin/env bash
# Runs a command in new network, mount, PID, UTS and IPC namespaces, with its own /run and /var/lib. A container engine in there
# cannot touch the machine's network or its other engines, and ends with the command. Needs root.
#
#   isolate.sh COMMAND…
#
# The command gets a directory in $STATE, whose file `pid` names a process with these namespaces, for nsenter. With cgroup v1, it
# also gets a cgroup root of its own. With v2, it should create its cgroups under $CGROUP_PARENT, which is removed at the end.
set -euo pipefail

controllers() { cut -d: -f2 /proc/self/cgroup | grep .; }
cgroup_version=1
[ ! -e /sys/fs/cgroup/cgroup.controllers ] || cgroup_version=2

if [ "$1" = --inside ]; then
  shift
  mount --make-rshared /
  for directory in /run /var/log /dev/shm; do mount -t tmpfs none "$directory"; done
  mkdir "$STATE/lib"
  mount --bind "$STATE/lib" /var/lib
  mount -t sysfs none /sys
  if [ $cgroup_version = 2 ]; then
    mount -t cgroup2 none /sys/fs/cgroup
  else
    mount -t tmpfs none /sys/fs/cgroup
    for controller in $(controllers); do
      mkdir "/sys/fs/cgroup/${controller#name=}"
      mount -t cgroup -o "${controller/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controller#name=}"
    done
  fi
  ip link set lo up
  # This shell stays the first process, so that it reaps orphans.
  "$@"
  exit
fi

STATE=$(mktemp -d /var/tmp/faultline-isolated.XXXXXX)
export STATE CGROUP_PARENT=/${STATE##*/}
namespaces=(--net --mount --pid --uts --ipc)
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

if [ $cgroup_version = 2 ]; then
  mkdir "/sys/fs/cgroup$CGROUP_PARENT"
  groups+=("/sys/fs/cgroup$CGROUP_PARENT")
else
  namespaces+=(--cgroup)
  while IFS=: read -r _ controller path; do
    [ -n "$controller" ] || continue
    group=/sys/fs/cgroup/${controller#name=}${path%/}/${STATE##*/}
    mkdir "$group"
    groups+=("$group")
    [ "$controller" != cpuset ] || for file in cpus mems; do cat "$group/../cpuset.$file" >"$group/cpuset.$file"; done
  done </proc/self/cgroup
fi

(
  # A v2 cgroup that holds a process cannot give controllers to its children.
  [ $cgroup_version = 2 ] || for group in "${groups[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
  echo "$BASHPID" >"$STATE/pid"
  # With private copies of the host's mounts, a concurrent test could not unmount its disks for a power loss.
  exec unshare "${namespaces[@]}" --propagation slave --fork --kill-child --mount-proc bash "$0" --inside "$@"
) <&0 &
inner=$!
status=0
wait "$inner" || status=$?
inner=
exit "$status"
