// A follower whose disk was restored to an older state (figure 2, persistent state): the leader must detect lost entries
// from refusals, without false positives.

import { describe, expect, it } from 'vitest';
import type { Envelope, Forgotten } from '../messages.ts';
import { paperRules, type RefusalEvidence } from '../rules.ts';
import { heartbeat, ledByA } from './paper.fixture.ts';

/** `c` has acknowledged `x` and `y`, and restarts with its disk from before `y`. */
function putBack() {
  const seen: Forgotten[] = [];
  const cluster = ledByA({ onStep: (_id, _inputs, { forgotten = [] }) => seen.push(...forgotten) });
  cluster.propose('a', 'x');
  cluster.stabilize();
  cluster.copyDisk('c');
  cluster.propose('a', 'y');
  cluster.stabilize();
  heartbeat(cluster, 'a');
  cluster.crash('c');
  cluster.restoreDisk('c');
  return { cluster, seen };
}

describe('a follower whose disk was restored to an older state', () => {
  it('is reported at the next heartbeat by the leader that has its acknowledgement', () => {
    const { cluster, seen } = putBack();
    cluster.propose('a', 'z');
    cluster.stabilize();
    cluster.restart('c');
    expect(seen).toEqual([]);
    heartbeat(cluster, 'a');
    expect(seen[0]).toMatchObject({ node: 'c', acknowledged: 3 });
    expect(new Set(seen.map(({ node }) => node))).toEqual(new Set(['c']));
  });

  it('is not detected by a leader without its acknowledgement', () => {
    const { cluster, seen } = putBack();
    cluster.restart('c');
    cluster.elect('b');
    cluster.stabilize();
    heartbeat(cluster, 'b');
    expect(seen).toEqual([]);
    expect(cluster.log('c')).toEqual(cluster.log('b'));
  });
});

it('a late refusal is evidence of lost entries only if its round is ignored', () => {
  const { hasForgotten } = paperRules;
  const accused = [hasForgotten, (denial: RefusalEvidence) => hasForgotten({ ...denial, matchRound: 0 })].map(
    (rule) => {
      const refusals: Envelope[] = [];
      let count = 0;
      const cluster = ledByA({
        rules: { ...paperRules, hasForgotten: rule },
        logs: { a: [1, 1, 2], b: [1, 1, 2], c: [1] },
        onStep: (_id, _inputs, { send, forgotten = [] }) => {
          refusals.push(...send.filter(({ message }) => message.kind === 'refused'));
          count += forgotten.length;
        },
      });
      expect(refusals.length).toBeGreaterThan(0);
      cluster.inFlight.push(...refusals);
      cluster.stabilize();
      return count > 0;
    },
  );
  expect(accused).toEqual([false, true]);
});
