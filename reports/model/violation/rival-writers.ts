// Recognizes two leaders at once, in a store whose followers refuse writes.

import { awaitLeaderCall } from '../../../checkers/faults/liveness.ts';
import type { Op, Process } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { homeNodes } from '../../../harness/core/roles.ts';
import { refusingNodes } from '../../../harness/facts/refusals.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine } from '../../text/safe-text.ts';
import { isImported } from '../operations/run-facts.ts';

/** The writes between two calls of the nemesis. */
interface Period {
  readonly since: number;
  /** The nodes that acknowledged them, without direct repetitions. */
  readonly turns: { readonly node: string; readonly time: number }[];
  /** By node, how many it refused. A node that acknowledged one has -Infinity. */
  readonly refusals: Map<string, number>;
}

/** Any store may refuse a few writes. */
const minRefusals = 3;

/** One sentence if the run has a wrong result, and two nodes took turns to acknowledge writes while a third only refused them. */
export function rivalWriters(run: TestRun): string[] {
  if (isImported(run) || (run.result.counterexamples ?? []).length === 0) return [];
  const periods = readablePeriods(run);
  const follower = ({ turns, refusals }: Period) =>
    [...refusals].find(([, count]) => turns.length > 0 && count >= minRefusals)?.[0];
  // Where followers forward writes, or all nodes are equal, only a fault makes one refuse them.
  if (periods[0] === undefined || follower(periods[0]) === undefined) return [];
  for (const [index, period] of periods.entries()) {
    const { turns } = period;
    const at = turns.findIndex(({ node }, i) => turns.slice(0, i).some((earlier) => earlier.node === node));
    const [first, second, third] = [turns[at], turns[at - 1], follower(period)];
    if (first === undefined || second === undefined || third === undefined) continue;
    const when = index === 0 ? 'before any fault' : `around ${(second.time / 1e9).toFixed(1)} s`;
    const names = [first.node, second.node].sort().join(' and ');
    return [
      safeLine(
        `${names} both acknowledged writes ${when}, while ${third} refused them. If only a leader should, there were two.`,
      ),
    ];
  }
  return [];
}

/** The verdict is shown even if its history cannot be read. */
function readablePeriods(run: TestRun): readonly Period[] {
  try {
    return periodsOf(run);
  } catch {
    return [];
  }
}

function periodsOf({ history, plan }: TestRun): readonly Period[] {
  const periods: Period[] = [{ since: 0, turns: [], refusals: new Map() }];
  const homeOf = homeNodes(plan);
  const invocations = new Map<Process, Op>();
  for (const op of history) {
    const { turns, refusals, since } = periods.at(-1) as Period;
    const invocation = invocations.get(op.process);
    if (op.process === 'nemesis') {
      if (op.f !== 'phase' && op.f !== awaitLeaderCall)
        periods.push({ since: op.time, turns: [], refusals: new Map() });
    } else if (op.type === 'invoke') invocations.set(op.process, { ...op, node: homeOf(op.process) });
    else if (invocation !== undefined && !isRead(invocation, plan.reads)) {
      for (const node of refusingNodes(invocation, op)) refusals.set(node, (refusals.get(node) ?? 0) + 1);
      const { type, node, time } = op;
      if (type === 'ok' && node !== undefined) refusals.set(node, -Infinity);
      // A former leader may still answer a write that it had accepted before its successor's.
      const isFresh = invocation.time >= (turns.at(-1)?.time ?? since);
      if (type === 'ok' && node !== undefined && isFresh && turns.at(-1)?.node !== node)
        turns.push({ node, time });
    }
  }
  return periods;
}
