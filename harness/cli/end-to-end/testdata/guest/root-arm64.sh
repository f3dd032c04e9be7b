# Sourced by build.sh. An arm64 machine with gcc. The packages are only unpacked, so the build runs no arm64 code and needs no
# binfmt handler. A shell script takes the place of systemd.

packages=base-files,base-passwd,bash,dash,coreutils,findutils,grep,sed,mawk,tar,gzip,util-linux,mount,libc-bin,procps
packages+=,linux-image-arm64,busybox-static,openssh-server,libatomic1,libstdc++6,gcc,libc6-dev,strace,libfaketime

bootstrap --variant=extract --skip=check/qemu --include="$packages" \
  --setup-hook='for directory in bin sbin lib; do mkdir -p "$1/usr/$directory"; ln -s "usr/$directory" "$1/$directory"; done'
rm -rf "$root"/usr/lib/modules/*/kernel/{drivers/gpu,drivers/media,drivers/net,sound}

# What the packages' maintainer scripts would have done.
ln -s gcc "$root/usr/bin/cc"
ln -s mawk "$root/usr/bin/awk"
mkdir -p "$root"/{mnt,home/dev,run/sshd}
chown 1000:1000 "$root/home/dev"
printf '%s\n' 'root:*:0:0::/root:/bin/bash' 'dev:*:1000:1000::/home/dev:/bin/bash' 'sshd:*:100:65534::/run/sshd:/bin/false' \
  'nobody:*:65534:65534::/:/bin/false' >"$root/etc/passwd"
printf '%s\n' root:x:0: tty:x:5: dev:x:1000: nogroup:x:65534: >"$root/etc/group"
ssh-keygen -q -t ed25519 -N '' -f "$root/etc/ssh/ssh_host_ed25519_key"
: >"$root/etc/ssh/sshd_config"

rm -f "$root/usr/sbin/init"
cat >"$root/usr/sbin/init" <<'INIT'
#!/bin/sh
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc
mount -t sysfs sys /sys
mkdir -p /dev/pts /dev/shm
mount -t devpts pts /dev/pts
mount -t tmpfs shm /dev/shm
ln -s /proc/self/fd /dev/fd
busybox hostname guest
busybox ip link set lo up
ldconfig
echo guest is ready
while :; do /usr/sbin/sshd -i -g 0 <>"$(echo /dev/vport*p1)" >&0; sleep 1; done
INIT
chmod +x "$root/usr/sbin/init"
