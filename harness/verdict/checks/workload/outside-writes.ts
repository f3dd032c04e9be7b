// While a cluster is driven by hand, other clients such as curl may change its keys. The history lacks those changes, so it proves
// nothing about such a key.

import type { History } from '../../../../checkers/history/history.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../../../../checkers/json.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import type { CheckedRun } from '../../outcomes/check.ts';

interface Checkable {
  readonly history: History;
  readonly gaps: readonly UncheckedItem[];
}

/** The history in which all calls on such keys have unknown outcomes. */
export function withoutOutsideWrites({
  plan,
  scenario,
  timeline: { history },
}: Pick<CheckedRun, 'plan' | 'scenario' | 'timeline'>): Checkable {
  if (plan.scenario?.isByHand !== true) return { history, gaps: [] };
  const ops = [...history].filter(({ process, key }) => process !== 'nemesis' && key !== undefined);
  const isRegister = plan.checker?.checker === 'linearizable' && plan.checker.model === 'cas-register';
  const reasons = isRegister ? unwrittenValues(ops) : new Map<string, string>();
  for (const key of scenario?.outsideKeys ?? []) reasons.set(key, 'another client changed it');
  const affected = ops.filter(({ type, key = '' }) => type !== 'invoke' && reasons.has(key));
  const keys = new Set(affected.map(({ key = '' }) => key));
  const completions = affected.map(({ index }) => index);
  return {
    history: history.withOutcomes(completions, 'info'),
    gaps: [...keys].map((key) =>
      unchecked({ level: 'warning', name: `the key ${JSON.stringify(key)}`, why: reasons.get(key) ?? '' }),
    ),
  };
}

/** By key, the first value that it held before any call had tried to write that value. */
function unwrittenValues(ops: readonly Op[]): Map<string, string> {
  const written = new Map<string, Set<string>>();
  const reasons = new Map<string, string>();
  for (const op of ops) {
    const { key = '' } = op;
    const values = written.getOrInsert(key, new Set());
    const sent = writtenBy(op);
    if (sent !== undefined) values.add(canonicalJson(sent));
    const seen = op.type === 'ok' && op.f === 'read' ? op.value : op.found?.value;
    if (seen === undefined || seen === null || values.has(canonicalJson(seen))) continue;
    reasons.getOrInsert(
      key,
      'it held a value that no recorded call wrote; unless another client wrote it, that is a bug in the store',
    );
  }
  return reasons;
}

function writtenBy({ type, f, value }: Op): Json | undefined {
  if (type !== 'invoke') return undefined;
  if (f === 'cas' && Array.isArray(value)) return value[1] as Json | undefined;
  return f === 'write' ? value : undefined;
}
