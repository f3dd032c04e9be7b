// Removes the user's own files from a finished run's mounts, since they may be secrets. What the nodes wrote stays, as evidence.

import {
  chmodSync,
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmdirSync,
  rmSync,
  type Stats,
} from 'node:fs';
import { dirname, join } from 'node:path';
import type { NodeContainer } from '../../core/images/node-container.ts';
import { volumePath } from './volumes.ts';
import { statOf } from './writable-layer.ts';

/** `startedAtMs` is the real time before the copies were made. */
export function removeUnwrittenCopies(
  runDirectory: string,
  containers: Readonly<Record<string, NodeContainer>>,
  startedAtMs: number,
): void {
  for (const [node, { mounts = [] }] of Object.entries(containers)) {
    for (const { target, copyOf } of mounts) {
      const copy = volumePath(join(runDirectory, 'nodes', node), target);
      // A node can replace this directory with a link to the user's files.
      if (copyOf === undefined || statOf(dirname(copy))?.isDirectory() !== true) continue;
      if (existsSync(copyOf)) prune(copy, realpathSync(copyOf), startedAtMs);
      else rmSync(copy, { recursive: true, force: true });
    }
  }
}

/** Follows no link in the copy. */
function prune(copy: string, original: string, startedAtMs: number): void {
  const [ofCopy, ofOriginal] = [statOf(copy), statOf(original)];
  if (ofCopy === undefined || ofOriginal === undefined) return;
  if (ofCopy.isDirectory()) {
    chmodSync(copy, ofCopy.mode | 0o700);
    for (const name of readdirSync(copy)) prune(join(copy, name), join(original, name), startedAtMs);
    if (readdirSync(copy).length === 0) rmdirSync(copy);
    return;
  }
  const isWritten =
    isComparable(ofCopy, ofOriginal, startedAtMs) &&
    (ofCopy.size !== ofOriginal.size || !readFileSync(copy).equals(readFileSync(original)));
  if (!isWritten) rmSync(copy);
}

/** If the user has edited the original meanwhile, a difference does not show that a node wrote the copy. */
function isComparable(copy: Stats, original: Stats, startedAtMs: number): boolean {
  return copy.isFile() && original.isFile() && original.ctimeMs < startedAtMs;
}
