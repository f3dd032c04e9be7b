// Where a node writes its files for Faultline, and how they get to this machine.

import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Node } from '../core/environment.ts';
import { type FileSet, listFiles, readInBlocks } from '../core/output-files.ts';

export type OutputNode = Pick<Node, 'dataDirectory' | 'logFiles' | 'run' | 'image' | 'copyFiles'>;

/** As the node sees it. It is outside the data directory, which faults wipe and fill. */
export function outputDirectory(node: OutputNode): string {
  // A store's own image may have no /tmp, and an upgrade replaces its container.
  return runsInContainer(node) && node.image === undefined ? '/tmp' : dirname(node.dataDirectory);
}

/** Otherwise, its output is in its subdirectory of the run directory. */
export function runsInContainer({ dataDirectory, logFiles }: OutputNode): boolean {
  return !logFiles.some((file) => dirname(file) === dirname(dataDirectory));
}

/** Temporary copies of the output of nodes that run in containers. */
export class OutputCopies implements Disposable {
  readonly #directories: string[] = [];

  /** Copies the node's files with this prefix, and returns the directory that holds them. */
  async add(node: OutputNode, prefix: string): Promise<string> {
    const target = mkdtempSync(join(tmpdir(), 'faultline-output-'));
    this.#directories.push(target);
    const files = { directory: outputDirectory(node), prefix };
    await (node.copyFiles?.(files, target) ?? copyInBlocks(node, files, target));
    return target;
  }

  [Symbol.dispose](): void {
    for (const directory of this.#directories.splice(0)) rmSync(directory, { recursive: true, force: true });
  }
}

/** For a user's own environment, which can only run commands. */
async function copyInBlocks(node: OutputNode, files: FileSet, target: string): Promise<void> {
  const run = async (script: string): Promise<string> =>
    (await node.run?.({ argv: ['sh', '-c', script] })) ?? '';
  for (const name of await listFiles(files, run))
    await writeFile(join(target, name), readInBlocks(node, `${files.directory}/${name}`));
}
