// Copies files from the nodes to the run directory: logs that processes write themselves, and the data of crashed nodes.

import { mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import type { Node } from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import { maskSecrets } from '../core/secrets/known-secrets.ts';
import type { System } from '../core/system.ts';
import { tailOfLog } from '../facts/node-logs.ts';

/** Gets a line for each file that could not be kept. */
type Note = (text: string) => void;

export async function keepLogs(
  { logs }: System,
  nodes: readonly Node[],
  directory: string,
  note: Note,
): Promise<void> {
  const ofNode = async (node: Node) => {
    const files = logs?.files?.(node) ?? [];
    for (const file of files) {
      const name = ownName(file, files).replace(/(?<!\.(?:txt|log))$/, '.log');
      const to = resolve(directory, 'nodes', node.name, name === 'log.txt' ? 'own-log.txt' : name);
      const end = async (run: Run) => maskSecrets(await run(tailOfLog(file)));
      if (to !== file) await keep(node, `its log ${file}`, end, to, note);
    }
  };
  await Promise.all(nodes.map(ofNode));
}

/** Its name, prefixed with its directory's if several files share that name. */
function ownName(file: string, files: readonly string[]): string {
  const name = basename(file);
  const isShared = files.some((other) => other !== file && basename(other) === name);
  return isShared ? `${basename(dirname(file))}-${name}` : name;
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
    const packed = async (run: Run) =>
      Buffer.from(await run({ argv: ['sh', '-c', pack, 'sh', dataDirectory] }, packMs), 'base64');
    await keep(node, 'its data directory', packed, resolve(directory, 'nodes', name, 'data.tar.gz'), note);
  }
}

type Run = NonNullable<Node['run']>;

async function keep(
  node: Node,
  what: string,
  read: (run: Run) => Promise<string | Buffer>,
  to: string,
  note: Note,
): Promise<void> {
  try {
    if (node.run === undefined) throw new EnvironmentError('commands cannot be run on this node');
    const content = await read(node.run.bind(node));
    await mkdir(dirname(to), { recursive: true });
    await writeFile(to, content);
  } catch (error) {
    note(`${node.name}: could not save ${what}: ${(error as Error).message}`);
  }
}
