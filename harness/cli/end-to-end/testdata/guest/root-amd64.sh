# Sourced by build.sh. A current Linux host: the stock kernel, systemd, cgroup v2, AppArmor, nftables, Docker and Podman. "dev" is
# in the docker group and may use sudo. There is no C compiler.

packages=linux-image-amd64,tiny-initramfs,busybox-static,kmod,systemd-sysv,udev,dbus,dbus-user-session,libpam-systemd
packages+=,apparmor,nftables,iptables,iproute2,openssh-server,sudo,procps,ca-certificates,libatomic1,libstdc++6
packages+=,docker.io,docker-cli,docker-buildx,uidmap,rootlesskit,slirp4netns,podman,crun,catatonit,passt,netavark,aardvark-dns

bootstrap --variant=minbase --include="$packages" \
  --dpkgopt=force-unsafe-io \
  --dpkgopt='path-exclude=/usr/share/man/*' \
  --dpkgopt='path-exclude=/usr/share/locale/*' \
  --dpkgopt='path-exclude=/usr/lib/modules/*/kernel/drivers/gpu/*' \
  --dpkgopt='path-exclude=/usr/lib/modules/*/kernel/drivers/media/*' \
  --dpkgopt='path-exclude=/usr/lib/modules/*/kernel/sound/*' \
  --customize-hook='chroot "$1" useradd -m -s /bin/bash -G docker -p "*" dev'

echo 'dev ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/dev"
echo '/dev/vda / ext4 defaults 0 0' >"$root/etc/fstab"
# Maintenance jobs would take emulated CPU time from the tests.
rm -rf "$root/etc/systemd/system/timers.target.wants" "$root"/etc/systemd/system/*.wants/podman*

cat >"$root/etc/systemd/system/serial-ssh.service" <<'UNIT'
[Unit]
After=systemd-user-sessions.service docker.service
StartLimitIntervalSec=0
[Service]
ExecStart=/bin/sh -c 'mkdir -p /run/sshd; echo guest is ready >/dev/console; exec /usr/sbin/sshd -i -g 0 <>/dev/virtio-ports/ssh >&0'
Restart=always
RestartSec=1
UNIT
ln -s ../serial-ssh.service "$root/etc/systemd/system/multi-user.target.wants/"
