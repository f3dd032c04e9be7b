// Masks the secrets in the files that nodes write themselves, and so past any LineMasker. Each byte becomes `*`, so that recorded offsets stay right.

import { closeSync, existsSync, openSync, readdirSync, readSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { maskSecrets } from './known-secrets.ts';
import { maxSecretBytes } from './line-masker.ts';

const blockBytes = 2 ** 20;
/** In a node's directory. */
const dataDirectories = ['data', 'volumes'];

/** Call this once the nodes have stopped. Data directories stay as they are. `warn` gets a line for each file or directory that could not be masked. */
export function maskNodeFiles(runDirectory: string, warn: (text: string) => void): void {
  const nodes = join(runDirectory, 'nodes');
  if (existsSync(nodes)) maskEntries(nodes, 0, warn);
}

/** Follows no symbolic or hard link, which a node could have pointed anywhere. */
function maskEntries(directory: string, depth: number, warn: (text: string) => void): void {
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    const path = join(directory, entry.name);
    try {
      const isData = depth === 1 && dataDirectories.includes(entry.name);
      if (entry.isDirectory() && !isData) maskEntries(path, depth + 1, warn);
      else if (entry.isFile() && statSync(path).nlink === 1) maskFile(path);
    } catch (error) {
      warn(`secrets could not be masked in ${path}: ${(error as Error).message}`);
    }
  }
}

function maskFile(path: string): void {
  const isLog = /\.(?:txt|log)$/.test(path);
  const block = Buffer.allocUnsafe(blockBytes);
  const descriptor = openSync(path, 'r');
  try {
    for (let at = 0; ; at += blockBytes - maxSecretBytes) {
      const length = readSync(descriptor, block, 0, blockBytes, at);
      const text = block.toString('latin1', 0, length);
      // Such as a core file or an archive.
      if (!isLog && text.includes('\0')) return;
      const hidden = maskSecrets(text, (secret) => '*'.repeat(secret.length));
      if (hidden !== text) overwrite(path, hidden, at);
      if (length < blockBytes) return;
    }
  } finally {
    closeSync(descriptor);
  }
}

/** Opens the file only now, because one without secrets may be read-only. */
function overwrite(path: string, text: string, at: number): void {
  const descriptor = openSync(path, 'r+');
  try {
    writeSync(descriptor, text, at, 'latin1');
  } finally {
    closeSync(descriptor);
  }
}
