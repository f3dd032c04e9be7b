// A run's directory as one zip file, streamed, so that its size does not matter.

import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { Zip, ZipDeflate } from 'fflate';
import type { FoundFile } from '../../reports/html/run-browser/directory-page.ts';

/** Larger files and archives need Zip64, which fflate does not write. The rest of the 4 GiB is for headers. */
const maxBytes = 0.99 * 2 ** 32;
const maxFiles = 65_535;

export function fitsIntoZip(files: readonly FoundFile[]): boolean {
  return files.length <= maxFiles && files.reduce((sum, { bytes }) => sum + bytes, 0) <= maxBytes;
}

/** `name` is the directory within the zip file. A file that grows meanwhile is read up to its listed size. */
export async function* zippedRun(
  directory: string,
  files: readonly FoundFile[],
  name: string,
): AsyncGenerator<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    chunks.push(chunk);
  });
  for (const { path, bytes } of files) {
    const entry = new ZipDeflate(`${name}/${path}`, { level: 6 });
    zip.add(entry);
    const content = bytes === 0 ? [] : createReadStream(join(directory, path), { end: bytes - 1 });
    for await (const chunk of content) {
      entry.push(chunk as Uint8Array);
      yield* chunks.splice(0);
    }
    entry.push(new Uint8Array(0), true);
  }
  zip.end();
  yield* chunks;
}
