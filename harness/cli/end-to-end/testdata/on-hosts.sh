#!/bin/sh
# Runs a command beside three hosts, db1, db2 and db3, on this machine. Each has its own network, processes and sshd, and runs a store:
#   unshare --net --mount --pid --fork --kill-child --mount-proc sh on-hosts.sh STORE.mjs COMMAND…
. "$(dirname "$0")/lab.sh"
shift
ssh-keygen -q -t ed25519 -N '' -f /run/lab/key
cat >/run/lab/ssh_config <<'END'
IdentityFile /run/lab/key
IdentitiesOnly yes
StrictHostKeyChecking no
UserKnownHostsFile /dev/null
User root
END
cat >/run/lab/sshd_config <<'END'
HostKey /run/lab/key
AuthorizedKeysFile /run/lab/key.pub
StrictModes no
UsePAM no
PidFile none
MaxStartups 100
END
# A supervisor that starts the store in another session, as Patroni starts PostgreSQL.
cp /bin/sh /run/lab/keeper
echo 'setsid node /run/lab/store.mjs & wait' >/run/lab/start
# The first process of a host.
cat >/run/lab/host <<'END'
hostname "$1"
mount --bind /run/lab /mnt
mount -t tmpfs tmpfs /run
mkdir -p /run/lab /run/sshd
mount --bind /mnt /run/lab
mount -t tmpfs tmpfs /tmp
# Each login would run what the user of this machine has written there.
[ ! -e ~/.bashrc ] || mount --bind /dev/null ~/.bashrc
cd /
/run/lab/keeper /run/lab/start &
exec "$(command -v sshd)" -D -f /run/lab/sshd_config
END
for i in 1 2 3; do
  connect_machine "db$i" "10.0.0.$i"
  nsenter "--net=/run/netns/db$i" \
    unshare --mount --pid --uts --ipc --fork --kill-child --mount-proc sh /run/lab/host "db$i" >"/run/lab/db$i.log" 2>&1 &
done
for i in 1 2 3; do
  while ! ssh -F /run/lab/ssh_config "db$i" true 2>/dev/null; do sleep 0.1; done
done
"$@"
