#!/usr/bin/env bash
# Boots a guest from build.sh under software emulation, and returns when it is ready. It has no network device: commands arrive
# through ssh.sh, and files through DIRECTORY/share, which is mounted read-only at /mnt.
#
#   boot.sh DIRECTORY        To stop it: ssh.sh DIRECTORY sync; kill "$(cat DIRECTORY/pid)"
#
# Needs qemu-system-x86 or qemu-system-arm.
set -euo pipefail
guest=$(realpath "$1")

case $(cat "$guest/architecture") in
# Without AVX, which is slow to emulate.
amd64) machine=(qemu-system-x86_64 -machine q35 -cpu Nehalem,+rdrand,+rdtscp) console=ttyS0 ;;
arm64) machine=(qemu-system-aarch64 -machine virt -cpu max,pauth-impdef=on,sve=off,sme=off) console=ttyAMA0 ;;
esac

# With -icount, the guest's clock follows its instructions, so a busy host causes no timeouts.
"${machine[@]}" -accel tcg -icount shift=0 -smp 1 -m 4096 -nic none -display none -vga none -no-reboot \
  -kernel "$guest/vmlinuz" -initrd "$guest/initrd" -append "console=$console panic=-1 quiet mitigations=off" \
  -drive "file=$guest/disk.img,format=raw,if=virtio,cache=unsafe" \
  -virtfs "local,path=$guest/share,mount_tag=share,security_model=none,readonly=on" \
  -device virtio-rng-pci -device virtio-serial-pci \
  -chardev "socket,id=ssh,path=$guest/ssh.sock,server=on,wait=off" -device virtserialport,chardev=ssh,name=ssh \
  -serial "file:$guest/console.log" -pidfile "$guest/pid" -daemonize

pid=$(cat "$guest/pid")
until grep -q 'guest is ready' "$guest/console.log"; do
  kill -0 "$pid" || { tail "$guest/console.log" >&2 && exit 1; }
  sleep 1
done
