# A network of machines inside this process's own namespaces, for on-hosts.sh and on-pods.sh. Nothing is left when the first process ends.
set -eu
PATH=$PATH:/usr/sbin:/sbin
mount -t tmpfs tmpfs /run
mkdir /run/netns /run/lab
cp "$1" /run/lab/store.mjs
{
  echo '127.0.0.1 localhost'
  for i in 1 2 3; do echo "10.0.0.$i db$i"; done
} >/run/lab/hosts
mount --bind /run/lab/hosts /etc/hosts
# Names are not looked up elsewhere.
mount --bind /dev/null /etc/resolv.conf
ip link set lo up
ip link add switch type bridge
ip address add 10.0.0.254/24 dev switch
ip link set switch up

# NAME ADDRESS: the network of a machine.
connect_machine() {
  ip netns add "$1"
  ip link add "port${2##*.}" master switch type veth peer name eth0 netns "$1"
  ip link set "port${2##*.}" up
  ip -n "$1" link set lo up
  ip -n "$1" address add "$2/24" dev eth0
  ip -n "$1" link set eth0 up
}
