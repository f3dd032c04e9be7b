// Writes a file completely or not at all, even if the process is killed or another one reads the file meanwhile.

import { appendFileSync, closeSync, linkSync, openSync, renameSync, rmSync } from 'node:fs';

/** Its path changes only with `commit`. */
interface PendingFile extends Disposable {
  append(text: string): void;
  /** Without `overwrite`, an existing file stays, and the error has the code EEXIST. */
  commit(options?: { readonly overwrite: boolean }): void;
}

/** Replaces a symlink rather than its target, since results may come from an untrusted source. Libraries for this follow the link. */
export function openAtomically(path: string): PendingFile {
  const temporary = `${path}.${process.pid}.new`;
  rmSync(temporary, { force: true });
  const descriptor = openSync(temporary, 'wx');
  const open = new DisposableStack();
  open.defer(() => closeSync(descriptor));
  return {
    append: (text) => appendFileSync(descriptor, text),
    commit({ overwrite } = { overwrite: true }) {
      // A network file system may send the content, or report a full disk, only now.
      open.dispose();
      if (overwrite) renameSync(temporary, path);
      else linkSync(temporary, path);
    },
    [Symbol.dispose]() {
      open.dispose();
      // On a full disk, an incomplete file would take space from the others.
      rmSync(temporary, { force: true });
    },
  };
}

/** Synchronous, so that runs that finish concurrently cannot overlap their writes. */
export function writeAtomically(path: string, text: string): void {
  using file = openAtomically(path);
  file.append(text);
  file.commit();
}

export function writeJsonAtomically(path: string, data: object): void {
  writeAtomically(path, `${JSON.stringify(data, null, 2)}\n`);
}
