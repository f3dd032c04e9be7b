// Whatever else a gate accepts, it does not accept a loss.

import { describe, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { withMissingData } from '../../../checkers/consistency/missing-data.ts';
import type { History } from '../../../checkers/history/history.ts';
import { linearizable } from '../../../checkers/linearizability/linearizable.ts';
import { scripted } from '../../../checkers/linearizability/testing/history-script.fixture.ts';
import { LocalReadStore } from '../../../checkers/linearizability/testing/local-reads.fixture.ts';
import { casRegister } from '../../../checkers/objects/register/cas-register-model.ts';
import { sampleSize } from '../../../checkers/sample-size.fixture.ts';
import { signatureOf, violationsOf } from './attempt.ts';
import { type Acceptance, acceptanceOf, acceptedNames } from './expected-violations.ts';

const day = '2027-01-01';
const seeds = Array.from({ length: sampleSize(4, 4, 40) }, (_, i) => i + 1);
const recipeSeeds = Array.from({ length: sampleSize(15, 15, 100) }, (_, i) => i + 1);
/** More keys than a check explains. */
const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const allChanges = ['write', 'cas', 'delete'];
/** The recipe in docs/reference/raft.md#if-reads-may-be-stale. */
const localReads = ['stale-read', 'reads-backwards', 'reads-disagree'];

type Outcome = Acceptance & { readonly signatures: readonly string[] };

async function gate(history: History, accepted: readonly string[]): Promise<Outcome> {
  const entries = accepted.map((signature) => ({ signature, reason: 'known', until: day }));
  const options = { known: acceptedNames(entries, day), threads: 0 };
  const checker = linearizable({ ...options, model: casRegister() });
  const result = withMissingData(checker.name, await checker.check(history, budget({})), history);
  const violations = violationsOf(result);
  expect(result.checklist).toBeUndefined();
  return { ...acceptanceOf({ violations }, entries, day), signatures: violations.map(signatureOf) };
}

/** Accepts what each result suggests, until only a loss is left, or nothing. */
async function acceptAllButLoss(history: History, accepted: readonly string[]): Promise<Outcome> {
  const outcome = await gate(history, accepted);
  const suggested = outcome.signatures.filter((each) => each !== 'lost-write' && !accepted.includes(each));
  return suggested.length === 0 ? outcome : acceptAllButLoss(history, [...accepted, ...suggested]);
}

type ExplicitTrial = (store: LocalReadStore, key: string) => void;

/** Violations other than the stale reads that each history has. */
const otherBugs: Readonly<Record<string, ExplicitTrial>> = {
  'stale-read': () => {},
  'never-written': (store, key) =>
    store.call('n2', key, 'read', undefined, () => ({ type: 'ok', value: -1 })),
  'failed-took-effect': (store, key) => {
    store.call('n1', key, 'write', -2, () => ({ type: 'fail' }));
    store.call('n2', key, 'read', undefined, () => ({ type: 'ok', value: -2 }));
  },
  'double-cas': (store, key) => {
    store.call('n1', key, 'write', -3, () => ({ type: 'ok' }));
    for (const to of [-4, -5]) store.call('n1', key, 'cas', [-3, to], () => ({ type: 'ok' }));
    store.change(key, 'write');
  },
};

/** A follower misses the change, all nodes show it, and then all have lost it, also after another write. */
function lose(store: LocalReadStore, key: string, kept: 'write' | 'delete', lost: 'write' | 'delete'): void {
  store.change(key, kept);
  store.readEverywhere(key);
  store.change(key, lost);
  store.readLagging(key);
  store.readEverywhere(key);
  store.loseLastChange(key);
  store.readEverywhere(key);
  store.change('later', 'write');
  store.readEverywhere(key);
}

it.each([
  ['stale-read', true],
  ['lost-write', true],
  ['never-written', false],
])('an entry for %s accepts a write that is only missing: %s', (signature, isAccepted) => {
  const violations = [{ shape: 'stale-read', suspectedLoss: 'lost-write', sentence: 'missing write' }];
  const entries = [{ signature, reason: 'known', until: day }];
  expect(acceptanceOf({ violations }, entries, day).isAccepted).toBe(isAccepted);
});

it.each([
  ['applied-twice', true],
  ['other', true],
  ['lost-write', false],
])('an entry for %s accepts a delete that was applied twice: %s', async (signature, isAccepted) => {
  const history = scripted(`
    0 invoke write 1
    0 ok write 1
    1 invoke delete
    0 invoke read
    0 ok read absent
    0 invoke write 2
    0 ok write 2
    0 invoke read
    0 ok read absent`);
  expect(await gate(history, [signature])).toMatchObject({ isAccepted, signatures: ['applied-twice'] });
});

describe.each(['run', 'file'])('in a %s', (source) => {
  function historyOf(
    seed: number,
    timeouts: readonly string[],
    events: (store: LocalReadStore) => void,
  ): History {
    const store = new LocalReadStore(seed);
    if (source === 'run') store.beginPhase('main');
    store.runClients(keys, 60, timeouts);
    events(store);
    if (source === 'run') store.beginPhase('final');
    for (const key of keys) store.readEverywhere(key);
    return store.history();
  }

  it.each([1, 200])("the guide's recipe accepts local reads at %i times the speed", async (speed) => {
    for (const seed of recipeSeeds) {
      const history = historyOf(seed, allChanges, () => {});
      const time = history.raw.columns.time.map((each) => each / speed);
      const { isAccepted, signatures } = await gate(history.withColumns({ time }), localReads);
      expect(signatures, `seed ${seed}`).toContain('stale-read');
      expect(isAccepted, `seed ${seed}: ${signatures.join()}`).toBe(true);
    }
  });

  describe.each(Object.entries(otherBugs))('accepting %s', (signature, addBug) => {
    it.each([
      ['write', 'write'],
      ['write', 'delete'],
      ['delete', 'write'],
    ] as const)('does not accept a store that returns to a %s from a %s', async (kept, lost) => {
      for (const seed of seeds) {
        // A delete with an unknown outcome may take effect at any time, and so explains a key that is gone.
        const timeouts = kept === 'delete' ? ['write', 'cas'] : allChanges;
        const key = seed % 2 === 0 ? 'a' : 'other';
        const history = historyOf(seed, timeouts, (store) => {
          addBug(store, 'a');
          lose(store, key, kept, lost);
          if (seed % 4 > 1) store.runClients([key, 'b'], 10, timeouts);
        });
        const { isAccepted, signatures } = await acceptAllButLoss(history, [signature]);
        expect(signatures, `seed ${seed}`).toContain('lost-write');
        expect(isAccepted, `seed ${seed}`).toBe(false);
      }
    });
  });
});
