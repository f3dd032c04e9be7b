// While a cluster is driven by hand, other clients such as curl may change its keys. The history lacks those changes, so it proves
// nothing about such a key.

import { notShown } from '../../../../checkers/checklist.ts';
import type { History } from '../../../../checkers/history/history.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../../../../checkers/json.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import type { ReportedItem } from '../../outcomes/outcome.ts';

interface Checkable {
  readonly history: History;
  readonly gaps: readonly ReportedItem[];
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
  const changed = new Set(scenario?.outsideKeys);
  const doubted = isRegister ? keysWithUnwrittenValues(ops) : new Set<string>();
  const affected = ops.filter(
    ({ type, key = '' }) => type !== 'invoke' && (changed.has(key) || doubted.has(key)),
  );
  const keys = new Set(affected.map(({ key = '' }) => key));
  const completions = affected.map(({ index }) => index);
  return {
    history: history.withOutcomes(completions, 'info'),
    gaps: [...keys].map((key) => gapOf(`the key ${JSON.stringify(key)}`, changed.has(key))),
  };
}

/** Unless Faultline has seen the other client, the store may have made up the value. */
function gapOf(name: string, isSeen: boolean): ReportedItem {
  if (isSeen) return unchecked({ level: 'warning', name, why: 'another client changed it' });
  const detail = `${name} held a value that no recorded call wrote; unless another client wrote it, that is a bug in the store`;
  return notShown({ kind: 'check', name }, detail);
}

/** Those that held a value before any call had tried to write it. */
function keysWithUnwrittenValues(ops: readonly Op[]): ReadonlySet<string> {
  const written = new Map<string, Set<string>>();
  const keys = new Set<string>();
  for (const op of ops) {
    const { key = '' } = op;
    const values = written.getOrInsert(key, new Set());
    const sent = writtenBy(op);
    if (sent !== undefined) values.add(canonicalJson(sent));
    const seen = op.type === 'ok' && op.f === 'read' ? op.value : op.found?.value;
    if (seen !== undefined && seen !== null && !values.has(canonicalJson(seen))) keys.add(key);
  }
  return keys;
}

function writtenBy({ type, f, value }: Op): Json | undefined {
  if (type !== 'invoke') return undefined;
  if (f === 'cas' && Array.isArray(value)) return value[1] as Json | undefined;
  return f === 'write' ? value : undefined;
}
