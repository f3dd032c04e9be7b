#!/bin/sh
# Runs a command beside three pods, db1, db2 and db3, on this machine, which run a store. Its kubectl is kubectl.mjs:
#   unshare --net --mount --pid --fork --kill-child --mount-proc sh on-pods.sh STORE.mjs COMMAND…
here=$(cd "$(dirname "$0")" && pwd)
. "$here/lab.sh"
shift
mkdir /run/lab/pods /run/lab/bin
cp "$here/kubectl.mjs" /run/lab/bin/kubectl
chmod +x /run/lab/bin/kubectl
cp /bin/sleep /run/lab/pause
PATH=/run/lab/bin:$PATH

# Where processes are grouped, in both versions of cgroups.
if [ -e /sys/fs/cgroup/cgroup.procs ]; then groups=/sys/fs/cgroup; else groups=/sys/fs/cgroup/pids; fi

# NODE NAME ADDRESS: runs a pod until its file is removed, and starts its container again when it ends.
run_pod() {
  uid=$(cat /proc/sys/kernel/random/uuid)
  group=$groups/pod$uid
  mkdir "$group"
  flock /run/lab/lock sh -c 'sed "s/.* $0\$/$1 $0/" /run/lab/hosts >/run/lab/new && cat /run/lab/new >/run/lab/hosts' "$1" "$3"
  connect_machine "$2" "$3"
  sh -c 'echo $$ >"$0/cgroup.procs" && exec nsenter "--net=/run/netns/$1" /run/lab/pause infinity' "$group" "$2" &
  pause=$!
  echo "$uid $3 $1" >"/run/lab/pods/$2"
  while [ -e "/run/lab/pods/$2" ]; do
    sh -c 'echo $$ >"$0/cgroup.procs" && exec nsenter "--net=/run/netns/$1" unshare --mount --uts --pid --fork --kill-child sh /run/lab/container "$2"' \
      "$group" "$2" "$1" >>"/run/lab/$1.log" 2>&1 || sleep 0.5
  done
  kill "$pause" 2>/dev/null || :
  while [ -d "$group" ]; do sleep 0.1; done
}
cat >/run/lab/container <<'END'
hostname "$1"
mkdir -p "/run/lab/data/$1"
mount --bind "/run/lab/data/$1" /tmp
cd /
exec node /run/lab/store.mjs
END
# Its controller replaces a pod under another name and address. The replacement of db3 is slow to appear.
run_node() {
  run_pod "db$1" "db$1" "10.0.0.$1"
  for next in 1 2 3 4 5 6 7 8 9; do
    [ -e /run/lab/ended ] || [ "$1" != 3 ] || sleep 8
    [ -e /run/lab/ended ] || run_pod "db$1" "db$1-$next" "10.0.0.$1$next"
  done
}
for i in 1 2 3; do run_node "$i" & done
for i in 1 2 3; do
  while ! bash -c "echo >/dev/tcp/db$i/7000" 2>/dev/null; do sleep 0.1; done
done
status=0
"$@" || status=$?
# Groups of processes would outlive this process.
touch /run/lab/ended
for pod in /run/lab/pods/*; do kubectl delete pod "${pod##*/}"; done
exit "$status"
