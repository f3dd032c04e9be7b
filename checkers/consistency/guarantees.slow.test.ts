// The algorithms agree with the definitions, for which every order of small random histories is tried.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { sessionGuarantees } from '../guarantees.ts';
import { checkGuarantees } from './check-guarantees.ts';
import { historyOf, isSequential, keepsByDefinition, randomOperations } from './every-explanation.fixture.ts';
import { laggingReplicas } from './lagging-replicas.fixture.ts';
import type { ObjectKind } from './object-kind.ts';
import { objectsOf } from './objects.ts';
import { RuleDecider } from './rule-decider.ts';
import { selectRows, withOrderingReads } from './select-rows.ts';

const count = process.env['FAULTLINE_LONG'] === undefined ? 600 : 4_000;

function objectsIn(history: Parameters<typeof objectsOf>[0], kind: ObjectKind) {
  const objects = objectsOf(history, kind, kind === 'register' ? { initial: { value: 0 } } : {});
  if (typeof objects === 'string') throw new Error(objects);
  return objects;
}

describe('guarantees of random histories', () => {
  it.each(['register', 'set', 'list'] as const)('of a %s', (kind) => {
    const found = { holds: 0, broken: 0 };
    for (let seed = 1; seed <= count; seed++) {
      const operations = randomOperations(seed, kind, 6);
      const objects = objectsIn(historyOf(operations, kind), kind);
      const decider = new RuleDecider(budget({}));
      const { causal, sequential } = checkGuarantees(objects, false, decider);
      const text = `seed ${seed}\n${operations.map((each) => JSON.stringify(each)).join('\n')}`;
      expect(sequential.verdict, text).toBe(isSequential(operations, kind) ? 'holds' : 'broken');
      expect(causal.verdict, text).toBe(
        keepsByDefinition(operations, kind, sessionGuarantees) ? 'holds' : 'broken',
      );
      found[sequential.verdict as 'holds' | 'broken']++;
      if (objects.reads.anomalies.names.length > 0) continue;
      const some = sessionGuarantees.filter((_, i) => (seed >> i) % 2 === 1);
      expect(decider.decide(objects, some).verdict === 'holds', `${text}\n${some.join()}`).toBe(
        keepsByDefinition(operations, kind, some),
      );
      for (const rules of ['sequential', some] as const) {
        const decision = new RuleDecider(budget({})).decide(objects, rules);
        if (decision.verdict !== 'broken') continue;
        const proof = selectRows(objects, withOrderingReads(objects, decision.findRows()));
        expect(decider.decide(proof, rules).verdict, `${text}\n${String(rules)}`).toBe('broken');
      }
    }
    expect(Math.min(found.holds, found.broken)).toBeGreaterThan(count / 20);
  });
});

describe('sequential consistency of long histories', () => {
  it.each([
    ['writes wait for the replica of their client', true, 'holds'],
    ['writes do not wait', false, 'broken'],
  ])('%s', (_, isWaiting, verdict) => {
    const history = laggingReplicas({ seed: 1, operations: 1_500, isWaiting });
    const { causal, sequential } = checkGuarantees(
      objectsIn(history, 'register'),
      false,
      new RuleDecider(budget({})),
    );
    expect(sequential).toEqual({ verdict });
    if (isWaiting) expect(causal.verdict).toBe('holds');
  });
});
