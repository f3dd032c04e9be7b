#!/usr/bin/env bash
# Builds a Debian 13 guest for QEMU, with Node.js and an ordinary user "dev". Does nothing if DIRECTORY already has one.
#
#   build.sh DIRECTORY amd64|arm64
#
# Needs root, mmdebstrap, e2fsprogs, cpio, kmod, xz-utils and openssh-client. The packages come from FAULTLINE_DEBIAN_MIRROR, or
# from the Debian mirror in this machine's apt sources. Debian's Node.js is too old, so the guest gets a binary from an official release:
# this machine's for amd64, and FAULTLINE_ARM64_NODE for arm64.
set -euo pipefail
guest=$(realpath -m "$1") architecture=$2
root=$guest/root
[ ! -e "$guest/architecture" ] || exit 0

case $architecture in
amd64) node=$(node -p process.execPath) ;;
arm64) node=${FAULTLINE_ARM64_NODE:?set it to bin/node of a Node.js release for linux-arm64} ;;
esac

# bootstrap OPTION…: installs packages into $root.
bootstrap() {
  local mirror=${FAULTLINE_DEBIAN_MIRROR:-$(
    apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' 'Identifier: Packages' | sed -n 1p
  )}
  mmdebstrap --architectures="$architecture" "$@" trixie "$root" ${mirror:+"$mirror"}
}

# The initramfs only loads the drivers for the disk, the shared directory and the serial port, and mounts the disk.
build_initramfs() {
  local version=$1 files=$guest/initramfs module
  mkdir -p "$files"/{bin,dev,root,modules}
  cp "$root/usr/bin/busybox" "$files/bin/"
  depmod -b "$root/usr" "$version"
  {
    echo '#!/bin/busybox sh'
    echo 'busybox mount -t devtmpfs dev /dev'
    for module in $(modprobe -d "$root/usr" -S "$version" --show-depends -a virtio_{pci,blk,console} ext4 9p 9pnet_virtio |
      awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
      xz -dcf "$module" >"$files/modules/$(basename "$module" .xz)"
      echo "busybox insmod /modules/$(basename "$module" .xz)"
    done
    echo 'until busybox mount -t ext4 /dev/vda /root; do busybox sleep 1; done'
    echo 'busybox mount -t 9p -o ro,trans=virtio,msize=512000 share /root/mnt'
    echo 'busybox mount --move /dev /root/dev'
    echo 'exec busybox switch_root /root /sbin/init'
  } >"$files/init"
  chmod +x "$files/init"
  (cd "$files" && find . | cpio --quiet -o -H newc) >"$guest/initrd"
}

rm -rf "$root" "$guest"/{initramfs,disk.img,key,key.pub}
mkdir -p "$guest/share"
. "$(dirname "$0")/root-$architecture.sh"
install -D "$node" "$root/usr/local/bin/node"

echo guest >"$root/etc/hostname"
printf '127.0.0.1 localhost guest\n::1 localhost\n' >"$root/etc/hosts"
: >"$root/etc/resolv.conf"
ssh-keygen -q -t ed25519 -N '' -C guest -f "$guest/key"
install -D -m 644 "$guest/key.pub" "$root/home/dev/.ssh/authorized_keys"

version=$(ls "$root/usr/lib/modules")
cp "$root/boot/vmlinuz-$version" "$guest/vmlinuz"
build_initramfs "$version"
mke2fs -q -t ext4 -d "$root" "$guest/disk.img" 10G
rm -rf "$root" "$guest/initramfs"
echo "$architecture" >"$guest/architecture"
