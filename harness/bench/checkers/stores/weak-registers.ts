// Registers that are not linearizable, but provide a weaker guarantee.

import {
  type Choices,
  faked,
  type Generate,
  ok,
  type Request,
  type Script,
  simulated,
  update,
} from './simulate.ts';

const NODES = 5;
const MAX_LAG_WRITES = 20;
const FOLLOWER_LAG_VERSIONS = 3;

type Write = (key: string, value: number) => Request;

/** A client goes back to a value that it has replaced. This violates monotonic reads, read your writes and read-after-write. */
export function* readBackwards({ key: anyKey, unique }: Choices, write: Write): Script {
  const [key, older, newer] = [anyKey(), unique(), unique()];
  const read = (value: number): Request => faked({ f: 'read', key }, ok(value));
  yield* [write(key, older), read(older), write(key, newer), read(newer), 'pause', read(older)];
}

/** A client sees a write, but not the one that its writer had made and read before. This violates the other guarantees. */
export function* missCause({ key: anyKey, unique }: Choices, write: Write): Script {
  const [key, older, newer, effect] = [anyKey(), unique(), unique(), unique()];
  const read = (value: number, from = key): Request => faked({ f: 'read', key: from }, ok(value));
  yield* [write(key, older), read(older), write(key, newer), read(newer), write('effect', effect)];
  yield* ['pause', 'new-process', read(effect, 'effect'), read(older)];
}

/** Sequentially consistent: each process reads from a prefix of one log, which only grows and includes its own writes. */
export function laggingReplicas(violation: (choices: Choices, write: Write) => Script): Generate {
  return simulated((choices) => {
    const { below, chance, key: anyKey, unique } = choices;
    const versions = new Map<string, { readonly position: number; readonly value: number }[]>();
    const prefixes = new Map<number, number>();
    let length = 0;

    const write = (key: string, value: number, process = -1): Request =>
      update({ f: 'write', key, value }, () => {
        versions.getOrInsert(key, []).push({ position: ++length, value });
        prefixes.set(process, length);
      });

    function read(key: string, process: number): number | undefined {
      const prefix = Math.max(prefixes.get(process) ?? 0, length - below(MAX_LAG_WRITES));
      prefixes.set(process, prefix);
      return versions.get(key)?.findLast(({ position }) => position <= prefix)?.value;
    }

    return {
      next({ process }) {
        const key = anyKey();
        if (chance(0.4)) return write(key, unique(), process);
        return { call: { f: 'read', key }, execute: () => ok(read(key, process)) };
      },
      violation: () => violation(choices, write),
    };
  });
}

/** Read-after-write consistent, like a quorum store: a read may see a write that is in progress, and the next read may miss it. */
export const quorumRegisters: Generate = simulated((choices) => {
  const { chance, key: anyKey, unique } = choices;
  const state = new Map<string, number>();
  const inProgress = new Map<string, number>();

  function write(key: string, value: number): Request {
    inProgress.set(key, value);
    return update({ f: 'write', key, value }, () => {
      state.set(key, value);
      inProgress.delete(key);
    });
  }

  return {
    next() {
      const key = anyKey();
      if (chance(0.4)) return write(key, unique());
      const seen = (): number | undefined =>
        (chance(0.3) ? inProgress.get(key) : undefined) ?? state.get(key);
      return { call: { f: 'read', key }, execute: () => ok(seen()) };
    },
    violation: () => readBackwards(choices, write),
  };
});

/** Reads on one node are always a few versions old. The violation is one that stale reads do not explain. */
export const laggingFollower: Generate = simulated(({ chance, key: anyKey, unique }) => {
  const versions = new Map<string, number[]>();
  return {
    next({ client }) {
      const [key, node] = [anyKey(), `n${(client % NODES) + 1}`];
      const values = versions.getOrInsert(key, []);
      const lag = node === 'n1' ? FOLLOWER_LAG_VERSIONS : 0;
      if (chance(0.7)) return { call: { f: 'read', key, node }, execute: () => ok(values.at(-1 - lag)) };
      const value = unique();
      return update({ f: 'write', key, value, node }, () => values.push(value));
    },
    *violation() {
      yield faked({ f: 'read', key: anyKey(), node: 'n2' }, ok(unique()));
    },
  };
});
