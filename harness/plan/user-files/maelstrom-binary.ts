// `--bin`: runs a Maelstrom node as the system under test, with a network for its messages.

import { accessSync, constants, statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { maelstromSystem } from '../../../cluster/systems/maelstrom/maelstrom-system.ts';
import { type TopologyName, topologyNames } from '../../../cluster/systems/maelstrom/topologies.ts';
import type { EnvironmentProvider } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import type { Stream } from '../../core/random.ts';
import type { SystemDefinition } from '../../core/system.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { MessageNetwork } from '../../environments/messages/message-network.ts';
import { withMessages } from '../../environments/messages/provider.ts';
import { simulationDirectory } from '../../simulator/commands.ts';
import { linuxSimulator } from '../../simulator/provider.ts';
import type { ResolvedConfig } from '../config/test-config.ts';

/** These workloads use many sets or counters, but a Maelstrom node implements a single one. */
const severalObjects: Readonly<Record<string, string>> = { set: 'g-set or broadcast', counter: 'pn-counter' };

type Program = Pick<ResolvedConfig, 'workload' | 'system' | 'latencyMs' | 'topology' | 'raft'> & {
  readonly bin: string;
};

/** Throws UsageError. */
export function maelstromBinary(
  { bin, workload, system: other, latencyMs, topology, raft }: Program,
  base: EnvironmentProvider,
  stream: Stream,
): { readonly environment: EnvironmentProvider; readonly system: SystemDefinition } {
  if (other !== undefined) throw new UsageError('--bin and --system cannot be used together');
  const better = typeof workload === 'string' ? severalObjects[workload] : undefined;
  if (better !== undefined)
    throw new UsageError(
      `--bin: this workload uses several objects, but a Maelstrom node has only one; use ${better}`,
    );
  if (!traitsOf(base.name).runsLocally)
    throw new UsageError(`--bin: Maelstrom nodes need --env local or sim, not ${base.name}`);
  if (!isTopology(topology)) throw unknownName('--topology', topology, topologyNames);
  const argv = commandOf(bin);
  const network = new MessageNetwork({ latencyMs, stream: stream.fork('messages') });
  const system = maelstromSystem({
    name: nameOf(argv),
    argv,
    workingDirectory: process.cwd(),
    network,
    stream: stream.fork('services'),
    ...(workload === 'broadcast' && { broadcasts: topology }),
  });
  // Outside the simulator, the plan only describes what will run inside it.
  const isOutside = base === linuxSimulator && simulationDirectory() === undefined;
  return {
    environment: isOutside ? base : withMessages(base, network),
    system: raft ? { ...system, raft } : system,
  };
}

function isTopology(name: string): name is TopologyName {
  return (topologyNames as readonly string[]).includes(name);
}

/** Splits a command into words, honoring quotes. Throws UsageError if it cannot be executed. */
function commandOf(bin: string): readonly string[] {
  const argv = bin.match(/(?:[^\s"']|"[^"]*"|'[^']*')+/g)?.map((word) => word.replaceAll(/["']/g, ''));
  const [program, ...args] = argv ?? [];
  if (program === undefined) throw new UsageError('--bin: name an executable, such as "./node --verbose"');
  const path = resolve(program);
  if (!isFile(path)) {
    if (program.includes('/')) throw new UsageError(`--bin: ${program} does not exist`);
    return [program, ...args];
  }
  if (isExecutable(path)) return [path, ...args];
  if (!program.includes('/') && args.length > 0) return [program, ...args];
  throw new UsageError(`--bin: ${program} is not executable; run: chmod +x ${program}`);
}

/** The script's name if the command runs an interpreter, or else the executable's. */
function nameOf(argv: readonly string[]): string {
  return basename(argv.find((word) => isFile(resolve(word))) ?? argv[0] ?? 'program');
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
