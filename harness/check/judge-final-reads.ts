// Adds the rule for final reads to the checkers of registers, sets and lists that allow a stale read.

import type { Checker } from '../../checkers/checker.ts';
import { findUnsupportedCall, type ObjectKind, objectKind } from '../../checkers/consistency/object-kind.ts';
import { withoutNilReads } from '../../checkers/linearizability/explain/nil-reads.ts';
import type { BuiltInChecker } from '../../checkers/registry.ts';
import type { CheckFileOptions } from './check-file-options.ts';

export function judgingFinalReads(
  checker: Checker,
  spec: BuiltInChecker,
  { initial, nilReads }: CheckFileOptions,
): Checker {
  const kind = kindWithStaleReads(spec);
  if (kind === undefined) return checker;
  return {
    name: checker.name,
    async check(recorded, budget, recording) {
      const result = await checker.check(recorded, budget, recording);
      if (result.validity === 'invalid' || findUnsupportedCall(recorded, kind) !== undefined) return result;
      const { withLostWrites } = await import('../../checkers/transactions/durability.ts');
      const history = nilReads === 'unknown' ? withoutNilReads(recorded) : recorded;
      const allow = 'allow' in spec ? spec.allow : undefined;
      const start = typeof initial === 'object' ? initial.value : undefined;
      return withLostWrites(result, history, { kind, allow, initial: start, isFile: true }, budget);
    },
  };
}

/** Eventual consistency compares the final reads itself. */
function kindWithStaleReads(spec: BuiltInChecker): ObjectKind | undefined {
  if (spec.checker === 'consistency') return spec.level === 'eventual' ? undefined : objectKind(spec.model);
  return spec.checker === 'set' && spec.allow?.includes('stale') === true ? 'set' : undefined;
}
