// Identifies the process that owns a run's Docker objects, as the value of the `ownerLabel` label.

import { hostname } from 'node:os';
import { EnvironmentError } from '../../harness/core/errors.ts';
import {
  eventually,
  hostIdentity,
  identityOf,
  type ProcessIdentity,
  stateOf,
} from '../../harness/core/process/os-process.ts';
import type { Engine } from './engine.ts';

interface Owner extends ProcessIdentity {
  readonly host: string;
  /** The container in which the process runs, if it is one of this engine. */
  readonly container?: string;
  /** For people on other machines. */
  readonly hostname?: string;
  /** The process that cleans up if the owner is killed. */
  readonly reaper?: ProcessIdentity;
}

/** Longer than a reaper keeps trying. */
const reaperTimeoutMs = 90_000;

/** This process, as the value of `ownerLabel`. */
export function currentOwner({ ownContainer }: Engine, reaper?: ProcessIdentity): string {
  const own = identityOf(process.pid);
  if (own === undefined) throw new EnvironmentError('cannot read the process table');
  const inside = ownContainer === undefined ? {} : { container: ownContainer.id };
  return JSON.stringify({
    host: hostIdentity(),
    ...own,
    ...inside,
    hostname: hostname(),
    ...(reaper === undefined ? {} : { reaper }),
  } satisfies Owner);
}

/** Describes an object's owner, given the value of its `ownerLabel`. */
export function describeOwner(text: string | undefined): string {
  const owner = parseOwner(text);
  if (owner === undefined) return 'on another machine';
  const { host, pid, hostname: name } = owner;
  return `PID ${pid}${name === undefined || host === hostIdentity() ? '' : ` on ${name}`}`;
}

/** An object's owner, if it is a live process on this machine. */
export function ownerOnThisMachine(text: string | undefined): ProcessIdentity | undefined {
  const owner = parseOwner(text);
  return owner !== undefined && owner.host === hostIdentity() && stateOf(owner) !== 'dead'
    ? owner
    : undefined;
}

/** Undefined if it is not known. */
export async function isOwnerDead(engine: Engine, text: string | undefined): Promise<boolean | undefined> {
  const owner = parseOwner(text);
  if (owner === undefined) return undefined;
  const { host, pid, startedAt, container } = owner;
  if (host === hostIdentity()) return stateOf({ pid, startedAt }) === 'dead';
  if (container === undefined) return undefined;
  // Another container's processes are not visible, but they exit with it.
  const facts = await engine.look(container);
  return facts?.State.Running !== true;
}

/** Waits until the reaper of a dead owner has exited. Two processes that undo the same run get in each other's way. */
export async function awaitReaper(text: string | undefined): Promise<void> {
  const owner = parseOwner(text);
  if (owner?.host !== hostIdentity() || stateOf(owner) !== 'dead') return;
  const { reaper } = owner;
  if (reaper !== undefined && reaper.pid !== process.pid)
    await eventually(() => stateOf(reaper) === 'dead', reaperTimeoutMs);
}

function parseOwner(text: string | undefined): Owner | undefined {
  try {
    return JSON.parse(text ?? '') as Owner;
  } catch {
    return undefined;
  }
}
