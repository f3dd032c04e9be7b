// Runs a node in any environment. Exit codes: 0 after a requested stop, 1 if the node cannot continue, 254 for invalid
// arguments. Each error is one line; only bugs have a stack trace.

import { UsageError } from '../../../harness/core/errors.ts';
import { AssertionError } from '../raft/assert.ts';
import { paperRules } from '../raft/rules.ts';
import { ShardedNode } from '../sharding/sharded-node.ts';
import type { Host } from './host.ts';
import { type NodeOptions, parseNodeOptions } from './options.ts';
import { PowerLossDisk } from './real-host/power-loss-disk.ts';
import { Server } from './server.ts';
import { correctServerRules } from './server-rules.ts';
import { Damage, StorageError } from './storage/storage-error.ts';

/** What the operating system provides besides the host. */
export interface ProcessWorld {
  readonly host: Host;
  /** Exits the process immediately. */
  exit(code: number, message?: string): void;
  /** Sets the handler of SIGTERM and SIGINT. */
  onTerminate(action: () => void): void;
}

/** `adjust` sets options that have no flag. */
export function runNode(
  args: readonly string[],
  world: ProcessWorld,
  adjust: (options: NodeOptions) => NodeOptions = (options) => options,
): Promise<Server | ShardedNode | undefined> {
  return runServer(
    args,
    world,
    (host, given): Promise<Server | ShardedNode> => {
      const { groups, rules = paperRules, serverRules = correctServerRules } = given;
      const options = { ...given, rules, serverRules };
      return groups === 1 ? Server.start(host, options) : ShardedNode.start(host, options, groups);
    },
    adjust,
  );
}

export type StartOptions = NodeOptions & { readonly onFatal: (error: unknown) => void };

/**
 * Resolves with the result of `start` when the node is ready, or with `undefined` if the node has
 * exited.
 */
export async function runServer<S extends { stop(): Promise<void> }>(
  args: readonly string[],
  world: ProcessWorld,
  start: (host: Host, options: StartOptions) => Promise<S>,
  adjust: (options: NodeOptions) => NodeOptions = (options) => options,
): Promise<S | undefined> {
  const die = (error: unknown): undefined => {
    world.exit(1, fatalLine(error));
    return undefined;
  };
  let parsed: NodeOptions;
  try {
    parsed = adjust(parseNodeOptions(args));
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    world.exit(254, error.message);
    return undefined;
  }
  const disk = parsed.powerLoss ? new PowerLossDisk(world.host.disk) : world.host.disk;
  const host = { ...world.host, disk };
  const server = await start(host, { ...parsed, onFatal: die }).catch(die);
  if (server !== undefined) world.onTerminate(() => void server.stop().then(() => world.exit(0), die));
  return server;
}

/** The message that the process prints before it exits with an error. */
export function fatalLine(error: unknown): string {
  if (!(error instanceof Error)) return `fatal: ${String(error)}`;
  const hasOwnWording = isExpected(error) || error instanceof AssertionError;
  return `fatal: ${hasOwnWording ? error.message : String(error)}${framesOfBug(error)}`;
}

/** The stack frames, each after a line break. Empty unless the error or its cause is a bug. */
export function framesOfBug(error: Error): string {
  if (!isExpected(error)) return (error.stack?.match(/\n +at .*/g) ?? []).join('');
  // The storage reports a missing or short file with a plain Error.
  return error.cause instanceof Error && error.cause.name !== 'Error' ? framesOfBug(error.cause) : '';
}

function isExpected(error: Error): boolean {
  return error instanceof StorageError || error instanceof Damage || 'syscall' in error;
}
