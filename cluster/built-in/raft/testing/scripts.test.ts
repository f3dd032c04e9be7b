// Scripts whose transcripts are meant to be read: testdata/*.txt shows each command, followed by all steps of the nodes.
// After an intended change, `npx vitest run cluster/built-in/raft/testing/scripts.test.ts -u` updates the transcripts. Review the
// differences.

import { expect, it } from 'vitest';
import { paperRules } from '../rules.ts';
import type { PureClusterOptions } from './pure-cluster.fixture.ts';
import { transcriptOf } from './transcript.fixture.ts';

const scripts: Record<string, { options: Partial<PureClusterOptions>; script: string }> = {
  'election-and-write': {
    options: {},
    script: `
      time-out a
      deliver
      deliver b>a
      deliver
      deliver
      propose a x
      stabilize
      time-out a
      stabilize
      show`,
  },
  'split-vote': {
    options: {},
    script: `
      time-out a
      time-out b
      deliver a>b b>a
      deliver a>c b>c
      lose c>a
      stabilize
      show`,
  },
  'conflicting-tails': {
    options: { term: 7, logs: { a: [1, 1, 4, 4, 6, 6], b: [1, 1, 2, 2, 3, 3, 5], c: [1, 1, 4, 4, 6, 6] } },
    script: `
      time-out a
      stabilize
      show`,
  },
  'read-index': {
    options: {},
    script: `
      elect a
      read a
      read a
      deliver a>b
      read b
      deliver b>a
      stabilize
      isolate a
      elect b
      propose b x
      stabilize
      read a
      time-out a
      stabilize
      heal
      time-out b
      stabilize
      show`,
  },
  'figure-8-with-no-op': {
    options: {
      ids: ['a', 'b', 'c', 'd', 'e'],
      term: 3,
      logs: { a: [1, 2], b: [1, 2], c: [1], d: [1], e: [1, 3] },
    },
    script: `
      crash e
      time-out a
      stabilize
      crash a
      restart e
      time-out e
      stabilize
      time-out e
      stabilize
      show`,
  },
  'lost-append-in-a-pipeline': {
    options: { ids: ['a', 'b'] },
    script: `
      elect a
      propose a x
      lose a>b
      propose a y
      propose a z
      stabilize
      show`,
  },
  // c was isolated. Its pre-vote is refused, and neither the term nor the leader changes.
  'pre-vote-rejoin': {
    options: { rules: paperRules },
    script: `
      elect a
      isolate c
      propose a x
      live 1000
      live-until-before c
      show
      heal
      time-out c
      stabilize
      time-out a
      stabilize
      show`,
  },
  // A leader without answers for an election timeout steps down and answers the waiting requests.
  'check-quorum': {
    options: { rules: paperRules },
    script: `
      elect a
      isolate a
      propose a x
      read a
      time-out a
      time-out a
      time-out a
      time-out a
      show`,
  },
  'snapshot-catch-up': {
    options: { rules: paperRules, limits: { chunkLength: 12, keepEntries: 1 } },
    script: `
      elect a
      isolate c
      propose a x
      stabilize
      propose a y
      stabilize
      compact a
      show
      heal
      time-out a
      stabilize
      time-out a
      stabilize
      show`,
  },
  transfer: {
    options: { rules: paperRules },
    script: `
      elect a
      lose a>c
      propose a x
      lose a>c
      stabilize
      transfer a c
      propose a y
      time-out a
      stabilize
      show`,
  },
  'transfer-that-fails': {
    options: { rules: paperRules },
    script: `
      elect a
      isolate c
      transfer a c
      propose a x
      time-out a
      live 200
      propose a y
      stabilize
      show`,
  },
  // d joins as a learner, then replaces a, which leads through the joint membership and steps down.
  'joint-membership': {
    options: { rules: paperRules, ids: ['a', 'b', 'c', 'd'], voters: ['a', 'b', 'c'] },
    script: `
      elect a
      change a b c d
      change a a b c + d
      stabilize
      time-out a
      stabilize
      change a b c d
      change a a b c
      deliver a>b b>a
      deliver a>b b>a
      show
      stabilize
      show`,
  },
  'lease-refusal': {
    options: { rules: paperRules, leaseDriftBound: 1.25 },
    script: `
      read-by-lease a
      elect a
      time-out a
      stabilize
      isolate a
      wait 159
      read-by-lease a
      wait 1
      read-by-lease a
      heal
      time-out a
      stabilize
      transfer a b
      read-by-lease a
      stabilize`,
  },
  'follower-read': {
    options: { rules: paperRules },
    script: `
      elect a
      propose a x
      stabilize
      read b
      read b
      stabilize
      time-out a
      stabilize
      show`,
  },
  'disk-put-back': {
    options: { rules: paperRules },
    script: `
      elect a
      propose a x
      stabilize
      copy c
      propose a y
      stabilize
      time-out a
      stabilize
      crash c
      put-back c
      restart c
      time-out a
      stabilize
      show`,
  },
};

it.each(Object.entries(scripts))('%s matches its transcript', async (name, { options, script }) => {
  await expect(transcriptOf(script, options)).toMatchFileSnapshot(`testdata/${name}.txt`);
});
