// A disk that loses unsynced data on power loss: a file-backed ext4 file system that is shut down without flushing its
// cache. These shell scripts need root. The kernel releases the disk once it is unused, so a killed run leaves nothing
// behind.

import { errorText } from '../error-text.ts';
import { quoted } from './shell.ts';

/** The file is sparse, so only what is written takes space. */
const defaultMiB = 8192;
/** The timeout for one script, generous enough for a busy machine. */
export const diskTimeoutMs = 60_000;

/**
 * Returns a script that mounts a new disk at `directory`, owned by the user and group `ownerId`, and prints its
 * device. `image` is the path for the backing file, which is unlinked immediately.
 */
export function makeLossyDisk(
  image: string,
  directory: string,
  sizeMiB = defaultMiB,
  ownerId = 1000,
): string {
  const [file, mount] = [quoted(image), quoted(directory)];
  return `set -e
PATH="$PATH:/usr/sbin:/sbin"
truncate -s ${sizeMiB}M ${file}
mkfs.ext4 -q -F -m 0 -E root_owner=${ownerId}:${ownerId},lazy_itable_init=1,lazy_journal_init=1 ${file}
mount -o loop,noinit_itable ${file} ${mount} || { rm ${file}; exit 1; }
rm ${file}
rmdir ${mount}/lost+found
findmnt -n -o SOURCE ${mount}`;
}

/** Returns a script that makes all files durable. A store is not to blame for the loss of files that were set up for it. */
export function syncDisk(directory: string): string {
  return `sync -f ${quoted(directory)}`;
}

/** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. */
const shutDown = `open my $disk, "<", shift or die "$!\\n";
my $how = pack "L", 2;
ioctl $disk, 0x8004587d, $how or die "$!\\n"`;

/**
 * Returns a script that discards all unsynced data and remounts the disk. The script fails if a
 * file written just beforehand survives. The disk must not be in use.
 */
export function losePower(directory: string): string {
  const mount = quoted(directory);
  return `set -e
device=$(findmnt -n -o SOURCE ${mount})
exec 9<"$device"
head -c 4096 /dev/zero >${mount}/.unsynced
perl -e '${shutDown}' ${mount}
umount ${mount}
while [ -e "/sys/fs/ext4/\${device#/dev/}" ]; do sleep 0.05; done
mount -o noinit_itable "$device" ${mount}
[ ! -s ${mount}/.unsynced ] || { echo 'unsynced data survived the power loss'; exit 1; }
rm -f ${mount}/.unsynced`;
}

/** A disk that was shut down but not mounted again fails every call, which is not the store's fault. */
export function brokenDiskReason(node: string, error: unknown): string {
  return `the disk of ${node} could not be mounted again after a power loss (${errorText(error)}); check that no other process on that machine keeps it mounted`;
}
