// The disk as one process sees it. Operations take time, and their promises never settle after the process has ended.

import type { Disk, DiskFile } from '../../../server/host.ts';
import type { ProcessRun } from '../process-run.ts';
import type { DiskMoment, VirtualDisk } from './virtual-disk.ts';

export function processDisk(disk: VirtualDisk, processRun: ProcessRun): Disk {
  const after = <T>(work: () => T): Promise<T> => processRun.later(disk.nameUs, work);
  return {
    makeDirectory: () => after(() => {}),
    exists: (path) => after(() => disk.has(path)),
    list: (directory) => after(() => disk.list(directory)),
    open: (path) => after(() => processFile(disk, processRun, path)),
    rename: (from, to) => after(() => disk.rename(from, to)),
    remove: (path) => after(() => disk.remove(path)),
    syncDirectory: (path) =>
      processRun.later(disk.nextSyncUs(), () => {
        disk.checkSync('fsync', path);
        disk.syncDirectory(path);
      }),
    lock: (directory) => after(() => disk.lock(directory, processRun)),
  };
}

function processFile(disk: VirtualDisk, processRun: ProcessRun, path: string): DiskFile {
  const file = disk.openFile(path);
  /** Changes only the cache of the operating system, which takes no time. */
  const changeCache = async (moment: DiskMoment, call: string, needsSpace: boolean, work: () => void) => {
    if (processRun.isAlive) {
      disk.checkChange(call, path, needsSpace);
      work();
      disk.onMoment(moment, path);
    }
    // A new promise for each call, because a shared one would keep all its waiters in memory.
    if (!processRun.isAlive) await new Promise(() => {});
  };
  return {
    read: () => processRun.later(disk.nameUs, () => file.read()),
    write: (bytes, position) =>
      changeCache('write', 'write', position + bytes.length > file.size, () => file.write(bytes, position)),
    sync() {
      const covered = file.changes;
      if (processRun.isAlive) disk.onMoment('sync', path);
      return processRun.later(disk.nextSyncUs(), () => {
        disk.checkSync('fdatasync', path);
        file.sync(covered);
        disk.onMoment('synced', path);
      });
    },
    truncate: (size) => changeCache('truncate', 'ftruncate', size > file.size, () => file.truncate(size)),
    close: () => processRun.later(0, () => {}),
  };
}
