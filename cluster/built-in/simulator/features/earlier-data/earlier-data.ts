// The data directories of a cluster that an earlier version has written. They are modules, so that the package has them too.

import { brotliDecompressSync } from 'node:zlib';
import type { Files } from '../data-files.ts';
import type { ModelStep } from '../register-model.ts';

export interface EarlierData {
  /** A release or a commit. */
  readonly writtenBy: string;
  /** The flags that the directories depend on. */
  readonly flags: readonly string[];
  /** What that version answered after the files were copied, including the versions of keys. */
  readonly steps: readonly ModelStep[];
  /** JSON with Latin-1 contents by node and relative path, compressed with Brotli, in Base64. */
  readonly files: string;
}

export function unpack({ files }: EarlierData, node: string, directory: string): Files {
  const text = brotliDecompressSync(Buffer.from(files, 'base64')).toString();
  const byNode: Readonly<Record<string, Readonly<Record<string, string>>>> = JSON.parse(text);
  const entries = Object.entries(byNode[node] ?? {});
  return new Map(
    entries.map(([path, contents]) => [`${directory}/${path}`, Buffer.from(contents, 'latin1')]),
  );
}
