// Copies files from the nodes to the run directory: logs that processes write themselves, and the data of crashed nodes.

import { access, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { errorMessage } from '../../checkers/error-message.ts';
import type { Node } from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import { readInBlocks } from '../core/output-files.ts';
import { maskedBlocks } from '../core/secrets/line-masker.ts';
import type { System } from '../core/system.ts';
import { systemOfNode } from '../core/system-roles.ts';
import type { UnreadLog } from '../facts/recorded-facts.ts';

/** Gets a line for each file that could not be kept. */
type Note = (text: string) => void;

/** A log that no rule searches is truncated to its tail, which matters most. */
const maxTailBytes = 16 * 2 ** 20;

/** Returns the logs that have a rule, and could not be kept. */
export async function keepLogs(
  system: System,
  nodes: readonly Node[],
  directory: string,
  note: Note,
): Promise<readonly UnreadLog[]> {
  const ofNode = async (node: Node): Promise<readonly UnreadLog[]> => {
    const files = system.logs?.files?.(node) ?? [];
    const hasRule = systemOfNode(system, node.name).logs?.never !== undefined;
    const unread: UnreadLog[] = [];
    for (const file of files) {
      const name = ownName(file, files).replace(/(?<!\.(?:txt|log))$/, '.log');
      const to = resolve(directory, 'nodes', node.name, name === 'log.txt' ? 'own-log.txt' : name);
      try {
        if (to === file) await access(file);
        else await save(to, maskedBlocks(hasRule ? readInBlocks(node, file) : [await tailOf(node, file)]));
      } catch (error) {
        const reason = whyUnread(error);
        if (hasRule) unread.push({ node: node.name, file, reason });
        else note(`${node.name}: could not save its log ${file}: ${reason}`);
      }
    }
    return unread;
  };
  return (await Promise.all(nodes.map(ofNode))).flat();
}

async function tailOf(node: Node, file: string): Promise<Buffer> {
  if (node.run === undefined) throw new EnvironmentError('commands cannot be run on this node');
  return Buffer.from(await node.run({ argv: ['tail', '-c', String(maxTailBytes), file] }));
}

function whyUnread(error: unknown): string {
  const message = errorMessage(error);
  return /no such file|directory nonexistent/i.test(message) ? 'it does not exist' : message;
}

/** Its name, prefixed with as many directories as tell it from the other files. */
function ownName(file: string, files: readonly string[]): string {
  let name = basename(file);
  for (const parent of dirname(file).split('/').toReversed())
    if (files.some((other) => other !== file && `/${other}`.endsWith(`/${name}`))) name = `${parent}/${name}`;
  return name.replaceAll('/', '-');
}

const maxMebibytes = 256;
const pack = `cd "$1" && size=$(du -sm . | cut -f1) && [ "$size" -le ${maxMebibytes} ] || { echo "it has $size MiB"; exit 1; }
tar -cz . | base64`;
const packMs = 60_000;

/** Includes core dumps. Needed in environments that delete node data. */
export async function keepCrashedData(nodes: readonly Node[], directory: string, note: Note): Promise<void> {
  for (const node of nodes) {
    const { name, dataDirectory } = node;
    if (node.run === undefined || resolve(dataDirectory).startsWith(resolve(directory))) continue;
    try {
      const packed = await node.run({ argv: ['sh', '-c', pack, 'sh', dataDirectory] }, packMs);
      await save(resolve(directory, 'nodes', name, 'data.tar.gz'), Buffer.from(packed, 'base64'));
    } catch (error) {
      note(`${name}: could not save its data directory: ${errorMessage(error)}`);
    }
  }
}

/** `to` is replaced only at the end, because it may be the file that is being read, under another path. */
async function save(to: string, content: Buffer | AsyncIterable<Buffer>): Promise<void> {
  const partial = `${to}.partial`;
  await mkdir(dirname(to), { recursive: true });
  try {
    await writeFile(partial, content);
    await rename(partial, to);
  } finally {
    await rm(partial, { force: true });
  }
}
