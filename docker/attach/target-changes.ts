// The changes that a run makes to existing containers, and how to undo each one, either in the run itself or from the
// ledger in another process.

import type { Undoer } from '../../harness/core/clean-up/clean-up.ts';
import type { ForeignUndo } from '../../harness/core/clean-up/ledger.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type Engine, statusOf } from '../engine/engine.ts';
import { execShell } from '../engine/exec-shell.ts';
import { ownerLabel, runLabel } from '../engine/labels.ts';
import { engineOf } from '../engine/leftovers.ts';
import { awaitReaper, currentOwner } from '../engine/owner.ts';
import { clockDirectory } from '../helper/container-processes.ts';
import { removeClock } from '../machines/clock/faketime-clock.ts';
import { heldRun } from './engine-records.ts';
import { endHelper, helperName, JoinedHelper } from './joined-helper.ts';
import { commonNetwork, type Target, targetOf } from './target.ts';
import { patchedClock } from './target-clock.ts';

/**
 * `joined`: a helper has joined its network namespace, and may add rules, pause processes, limit the CPU or patch the
 * clock.
 *
 * `ended`: its process was killed or stopped.
 *
 * `frozen`: the engine has paused it.
 *
 * `clock`: it has libfaketime control files in shared memory.
 */
export type TargetChange = 'joined' | 'ended' | 'frozen' | 'clock';

const startTimeoutMs = 60_000;

export const changeWords: Readonly<Record<TargetChange, string>> = {
  joined: 'the rules and signals',
  ended: 'the outage',
  frozen: 'the freeze',
  clock: 'the clock',
};

/** Describes how a change is undone, as a phrase that follows "would". */
export function healOf(undo: ForeignUndo): string {
  const { id, container, patchesClock } = details(undo);
  const clock = patchesClock ? ', reset the clock' : '';
  const heals: Readonly<Record<string, string>> = {
    'docker:joined': `remove ${helperName({ id })} and its firewall rules${clock}, and resume what it paused in`,
    'docker:ended': 'start',
    'docker:frozen': 'unpause',
    'docker:clock': 'reset the clock in',
  };
  return `${heals[undo.kind] ?? undo.kind} ${container}`;
}

export function undoOfChange(
  change: TargetChange,
  { id, container }: Target,
  {
    engine,
    run,
    image,
    patchesClock,
    limitsCpu,
  }: {
    readonly engine: Engine;
    readonly run: string;
    readonly image: string;
    readonly patchesClock: boolean;
    readonly limitsCpu: boolean;
  },
): ForeignUndo {
  const { DOCKER_HOST: address, DOCKER_CONTEXT: context } = engine.endpoint.selection;
  return {
    kind: `docker:${change}`,
    id,
    container,
    run,
    image,
    engine: address,
    context,
    patchesClock,
    limitsCpu,
  };
}

/**
 * Undoes a change on this engine, regardless of the address that the run used for it. Returns a description, or undefined
 * if there was nothing to undo.
 */
export async function undoChange(engine: Engine, undo: ForeignUndo): Promise<string | undefined> {
  const target = details(undo);
  const { container } = target;
  const act = undos[undo.kind as keyof typeof undos];
  if (act === undefined) throw new EnvironmentError(`${container}: this version cannot undo "${undo.kind}"`);
  const isUndone = await act(engine, target);
  const change = undo.kind.replace('docker:', '') as TargetChange;
  return isUndone ? `${changeWords[change]} of ${container}` : undefined;
}

type Details = Readonly<Record<'id' | 'container' | 'image' | 'run', string>> & {
  readonly patchesClock: boolean;
  readonly limitsCpu: boolean;
};
type UndoKind = `docker:${TargetChange}`;

/** Each returns false if there was nothing to undo. */
const undos: Readonly<Record<UndoKind, (engine: Engine, target: Details) => Promise<boolean>>> = {
  'docker:joined': async (engine, { id, container, image, run, patchesClock, limitsCpu }) => {
    const held = await engine.look(helperName({ id }));
    // Another run holds the container, so this run never joined it.
    if (held !== undefined && held.Config.Labels[runLabel] !== run) return false;
    if (await endHelper(engine, helperName({ id }))) return true;
    const facts = await engine.look(id);
    // The rules disappear with the container's network namespace.
    if (facts?.State.Running !== true) return false;
    if (facts.State.Paused) await thawTarget(engine, { id, container });
    const target = targetOf(container, { ...facts, State: { ...facts.State, Paused: false } });
    const helper = await JoinedHelper.join(engine, target, {
      image,
      network: commonNetwork([target]),
      labels: { [runLabel]: run, [ownerLabel]: currentOwner(engine) },
      onLost: () => undefined,
      patchesClock,
      limitsCpu,
    });
    try {
      if (patchesClock) await patchedClock(helper);
    } finally {
      helper.leave();
      await endHelper(engine, helper.container);
    }
    return true;
  },
  'docker:ended': startTarget,
  'docker:frozen': thawTarget,
  'docker:clock': async (engine, { id, container }) => {
    const facts = await engine.look(id);
    // The files disappear when the container exits.
    if (facts?.State.Running !== true) return false;
    if (facts.State.Paused) await thawTarget(engine, { id, container });
    return removeClock(execShell(engine, { id, container }), clockDirectory);
  },
};

/** By kind of undo. */
export const targetUndoers = Object.fromEntries(
  Object.keys(undos).map((kind) => [kind, undoLedgerEntry]),
) as Readonly<Record<UndoKind, Undoer>>;

async function undoLedgerEntry(undo: ForeignUndo): Promise<string | undefined> {
  const engine = await engineOf(undo);
  await awaitReaper((await heldRun(engine, details(undo).run))?.owner);
  return undoChange(engine, undo);
}

/** Returns false if it is already running or was removed. */
export async function startTarget(
  engine: Engine,
  { id, container }: Pick<Target, 'id' | 'container'>,
): Promise<boolean> {
  const facts = await engine.look(id);
  if (facts === undefined || facts.State.Running) return false;
  await engine.attempt(
    `start the container ${container}`,
    (docker) => docker.getContainer(id).start(),
    startTimeoutMs,
  );
  return true;
}

/** False if it is not frozen, or is gone. */
export async function thawTarget(
  engine: Engine,
  { id, container }: Pick<Target, 'id' | 'container'>,
): Promise<boolean> {
  try {
    await engine.attempt(`thaw the container ${container}`, (docker) => docker.getContainer(id).unpause());
    return true;
  } catch (error) {
    // The container is not paused, or was removed. Engines before version 23 report the former as a 500.
    const status = statusOf(error);
    if (status === 404 || status === 409 || (status === 500 && /not paused/.test(String(error))))
      return false;
    throw error;
  }
}

function details(undo: ForeignUndo): Details {
  const { id, container, image, run } = undo;
  if ([id, container, image, run].every((text) => typeof text === 'string'))
    // Unless the entry says that no CPU limit was set, one is lifted.
    return {
      id,
      container,
      image,
      run,
      patchesClock: undo['patchesClock'] === true,
      limitsCpu: undo['limitsCpu'] !== false,
    } as Details;
  throw new EnvironmentError('the ledger entry names no container');
}
