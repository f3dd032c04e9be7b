// What became of each step of a scenario. The counts of a run are mostly its workload's, so they do not show a refused call.

import { parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import { messageText, triggerText } from '../../../checkers/faults/trigger.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { stepField } from '../../../harness/facts/scenario-end.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';

const maxLineLength = 160;

interface Step {
  readonly place: string;
  readonly invocation: Op;
  readonly completion: Op;
  readonly count: number;
}

/** One line for each. Of the calls that a line makes in a row, it has the last. */
export function scenarioSteps(
  { plan, history }: TestRun,
  maxLines: number,
  isTimed = false,
): readonly string[] {
  if (plan.scenario === undefined) return [];
  const steps: Step[] = [];
  for (const invocation of history) {
    const place = invocation.ext?.[stepField];
    const end = history.partner(invocation.index);
    if (typeof place !== 'string' || end < invocation.index) continue;
    const last = steps.at(-1);
    const isRepeat = last?.place === place && last.invocation.f === invocation.f;
    const count = isRepeat ? (steps.pop()?.count ?? 0) + 1 : 1;
    steps.push({ place, invocation, completion: history.op(end), count });
  }
  const lines = steps.slice(0, maxLines).map((step) => {
    const time = isTimed ? `${momentText(step.invocation.time)}: ` : '';
    return time + safeLine(shortened(stepText(step), maxLineLength));
  });
  return steps.length > maxLines ? [...lines, `and ${steps.length - maxLines} more`] : lines;
}

function stepText({ place, invocation, completion, count }: Step): string {
  const text = invocation.process === 'nemesis' ? faultText(completion) : callText(invocation, completion);
  return `${place}: ${text}${count > 1 ? ` (the last of ${plural(count, 'call')})` : ''}`;
}

function faultText({ f, value }: Op): string {
  const { status = 'failed', evidence = {} } = parseFaultRecord(value) ?? {};
  const { note, targets, trigger, held } = evidence;
  if (held !== undefined) return `${f} (${held.node}: ${messageText(held)}): ${status}`;
  const what = f === 'start-partition' ? note : targets?.join(', ');
  return `${f}${what === undefined ? '' : ` (${what})`}${trigger ? ` ${triggerText(trigger)}` : ''}: ${status}`;
}

function callText({ f, key, value }: Op, { type, node, value: result, error }: Op): string {
  const call = [f, key, JSON.stringify(value)].filter((word) => word !== undefined).join(' ');
  if (type !== 'ok') return `${call} at ${node}: ${type}, ${error?.message ?? error?.code}`;
  const isEcho = JSON.stringify(result) === JSON.stringify(value) && value !== undefined;
  return `${call} at ${node}: ok${isEcho ? '' : `, ${JSON.stringify(result ?? null)}`}`;
}
