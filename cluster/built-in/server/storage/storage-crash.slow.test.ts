// Loses power at every single disk operation during batches, snapshots, installs and deletions. Each time all acknowledged
// data must be there, and nothing else. The simulator adds all ways in which unsynced changes may survive.

import { expect, test } from 'vitest';
import type { Entry, HardState, Index, Snapshot } from '../../raft/messages.ts';
import { MemoryDisk } from './memory-disk.fixture.ts';
import { openStorage, recover } from './storage.fixture.ts';
import type { Persist, Storage } from './storage.ts';

const small = { segmentBytes: 2048 };
const membership = { voters: ['n1', 'n2', 'n3'], learners: [], addresses: {} };

const entry = (index: Index, term: number): Entry => ({
  index,
  term,
  data: `entry ${index} of term ${term}`,
});
const entries = (first: Index, last: Index, term: number): readonly Entry[] =>
  Array.from({ length: last - first + 1 }, (_, i) => entry(first + i, term));
const snapshotAt = (index: Index, term: number): Snapshot => ({
  index,
  term,
  membership,
  data: `state at ${index} `.repeat(10),
});

type Step = { readonly persist: Persist } | { readonly save: Snapshot; readonly beside?: Persist };

/** About every third batch starts a segment, and most records take more than one sector. */
const steps: readonly Step[] = [
  { persist: { hardState: { term: 1, votedFor: 'n1' }, append: [] } },
  { persist: { append: entries(1, 3, 1) } },
  { persist: { append: entries(4, 5, 1) } },
  { persist: { hardState: { term: 2, votedFor: null }, truncateFrom: 5, append: entries(5, 7, 2) } },
  { persist: { append: entries(8, 9, 2) } },
  { save: snapshotAt(6, 2), beside: { append: entries(10, 11, 2) } },
  { persist: { append: entries(12, 13, 2), compactTo: 5 } },
  { persist: { hardState: { term: 3, votedFor: 'n2' }, append: [] } },
  { save: snapshotAt(13, 2) },
  { persist: { append: entries(14, 14, 3), compactTo: 14 } },
  // Snapshots from the leader: one after the end of the log, and one with entries after it.
  { persist: { hardState: { term: 5, votedFor: null }, snapshot: snapshotAt(40, 4), append: [] } },
  { persist: { append: entries(41, 44, 5), compactTo: 41 } },
  {
    persist: {
      hardState: { term: 6, votedFor: null },
      snapshot: snapshotAt(50, 6),
      append: entries(51, 52, 6),
    },
  },
  // Larger than a segment.
  { persist: { append: entries(53, 66, 6) } },
  { save: snapshotAt(60, 6), beside: { truncateFrom: 65, append: entries(65, 67, 7) } },
  { persist: { append: [], compactTo: 61 } },
  { persist: { hardState: { term: 8, votedFor: 'n3' }, append: entries(68, 69, 8) } },
];

/** The hard state and all entries that are still valid. */
interface Known {
  readonly hardState: HardState;
  readonly log: ReadonlyMap<Index, Entry>;
  readonly last: Index;
}

const nothing: Known = { hardState: { term: 0, votedFor: null }, log: new Map(), last: 0 };

/** The possible states on disk during this write. The last one is the final state. */
function statesDuring(
  known: Known,
  { hardState = known.hardState, snapshot, truncateFrom, append }: Persist,
): Known[] {
  const states: Known[] = [known];
  let { log, last } = known;
  if (snapshot !== undefined) {
    states.push({ hardState, log, last });
    [log, last] = [new Map(), snapshot.index];
    states.push({ hardState, log, last });
  }
  if (truncateFrom !== undefined) last = truncateFrom - 1;
  log = new Map([
    ...[...log].filter(([index]) => index <= last),
    ...append.map((each) => [each.index, each] as const),
  ]);
  states.push({ hardState, log, last: last + append.length });
  return states;
}

/** The acknowledged state, and the possible ones during the current operation. */
class Expected {
  states: readonly Known[] = [nothing];
  snapshots: readonly Index[] = [0];
  acknowledged = 0;

  get known(): Known {
    return this.states.at(-1) ?? nothing;
  }

  async persist(storage: Storage, batch: Persist): Promise<void> {
    this.states = statesDuring(this.known, batch);
    if (batch.snapshot !== undefined) this.snapshots = [...this.snapshots, batch.snapshot.index];
    await storage.persist(batch);
    this.states = this.states.slice(-1);
    if (batch.snapshot !== undefined) this.snapshots = [batch.snapshot.index];
    this.acknowledged += 1;
  }

  async save(storage: Storage, snapshot: Snapshot): Promise<void> {
    this.snapshots = [...this.snapshots, snapshot.index];
    await storage.saveSnapshot(snapshot);
    this.snapshots = [snapshot.index];
  }
}

/** Runs all steps until the disk loses power. */
async function run(disk: MemoryDisk): Promise<Expected> {
  const expected = new Expected();
  try {
    const { storage } = await openStorage(disk, small);
    for (const step of steps) {
      if ('persist' in step) await expected.persist(storage, step.persist);
      else {
        const both = [expected.save(storage, step.save)];
        if (step.beside !== undefined) both.push(expected.persist(storage, step.beside));
        const failed = (await Promise.allSettled(both)).find(({ status }) => status === 'rejected');
        if (failed !== undefined) throw (failed as PromiseRejectedResult).reason;
      }
    }
    await storage.close();
  } catch (error) {
    if (!String(error).includes('power lost')) throw error;
  }
  return expected;
}

type State = Awaited<ReturnType<typeof recover>>;

/** Describes an unexpected state. */
function complaint(
  { hardState, snapshot, entries: found }: State,
  { states, snapshots }: Expected,
): string | undefined {
  const covered = snapshot?.index ?? 0;
  if (!snapshots.includes(covered)) return `snapshot ${covered}, not of ${snapshots.join()}`;
  if (snapshot !== undefined && snapshot.data !== snapshotAt(covered, 0).data)
    return 'the snapshot is another';
  if ((found[0]?.index ?? covered + 1) > covered + 1) return `the log begins at ${found[0]?.index}`;
  const last = found.at(-1)?.index ?? covered;
  const isState = (known: Known): boolean =>
    JSON.stringify(hardState) === JSON.stringify(known.hardState) &&
    last === known.last &&
    found.every(
      (each) => each.index <= covered || JSON.stringify(each) === JSON.stringify(known.log.get(each.index)),
    );
  if (states.some(isState)) return undefined;
  return `${JSON.stringify({ hardState, covered, last, found })} is none of ${JSON.stringify(states)}`;
}

async function operationsOfRun(): Promise<number> {
  const disk = new MemoryDisk();
  const expected = await run(disk);
  expect(expected.acknowledged).toBe(steps.filter((step) => 'persist' in step || step.beside).length);
  expect(complaint(await recover(disk.afterPowerLoss(), small), expected)).toBeUndefined();
  expect(disk.paths.filter((path) => path.endsWith('.seg')).length).toBeLessThan(4);
  return disk.operations;
}

test('after a power loss at any operation all acknowledged data are there, and the node can continue', async () => {
  const operations = await operationsOfRun();
  expect(operations).toBeGreaterThan(90);
  for (let point = 0; point < operations; point += 1) {
    const disk = new MemoryDisk();
    disk.losesPowerAt = point;
    const expected = await run(disk);
    const after = disk.afterPowerLoss();
    const { storage, ...state } = await openStorage(after, small);
    expect(complaint(state, expected), `lost at ${point}`).toBeUndefined();
    const next = (state.entries.at(-1)?.index ?? state.snapshot?.index ?? 0) + 1;
    await storage.persist({ append: [entry(next, 99)] });
    await storage.close();
    const { entries: found } = await recover(after.afterPowerLoss(), small);
    expect(found.at(-1), `lost at ${point}`).toEqual(entry(next, 99));
    for (let again = 0; ; again += 1) {
      const second = disk.afterPowerLoss();
      second.losesPowerAt = again;
      const outcome = await recover(second, small).catch((error: unknown) => error);
      if (!(outcome instanceof Error)) break;
      expect(outcome.message).toContain('power lost');
      const third = await recover(second.afterPowerLoss(), small);
      expect(complaint(third, expected), `lost at ${point} and again at ${again}`).toBeUndefined();
    }
  }
});
