// The moment that `faultline replay --debug` names.

import { countInvocations } from '../../../../checkers/history/operation-kinds.ts';
import { momentText } from '../../../../checkers/time-text.ts';
import { UsageError } from '../../../core/errors.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { durationMs } from '../../../plan/flags/duration.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { focused, mainViolation } from '../../runner/main-violation.ts';
import { replyOf } from '../evidence/key-moments.ts';
import { Tracker } from '../evidence/trail.ts';
import { clientMachine, type Recorded } from '../inspection/journal.ts';

/** `time` is in nanoseconds in the history. */
export interface Moment {
  readonly node: string;
  readonly time: number;
  /** What happens then, if the moment was named by that. */
  readonly text?: string;
}

/** A moment that only a replay's journal can tell. Throws UsageError if the journal does not have it. */
export type MomentFinder = (journal: Recorded) => Moment;

/** Throws UsageError. */
export function parseMoment(text: string, run: TestRun): Moment | MomentFinder {
  const refuse = (reason: string): UsageError => new UsageError(`--debug ${text}: ${reason}`);
  if (text === 'violation') return violationFinder(run, refuse);
  const [, number] = /^op(?:eration)?:?(\d+)$/.exec(text) ?? [];
  if (number !== undefined) return operationFinder(Number(number), run, refuse);
  const { history, plan } = run;
  const [, node, duration] = /^(.+)@([^@]+)$/.exec(text) ?? [];
  if (node === undefined || duration === undefined)
    throw refuse(
      `expected a node and a time such as ${plan.nodes[0]}@1.5s, an operation such as op:12, or violation`,
    );
  if (!plan.nodes.includes(node)) throw refuse(`there is no node ${node}; allowed: ${plan.nodes.join(', ')}`);
  const time = Math.round(durationMs('debug', duration) * nanosPerMs);
  const end = history.length === 0 ? Infinity : history.time(history.length - 1);
  if (time > end) throw refuse(`the run ends at ${momentText(end)}`);
  return { node, time };
}

function violationFinder(run: TestRun, refuse: (reason: string) => UsageError): MomentFinder {
  const violation = mainViolation(focused(run));
  if (violation === undefined) throw refuse('the run has no violation');
  return (journal) => {
    const [moment] = new Tracker(run, journal).trailOf(violation).moments;
    if (moment !== undefined) return { node: moment.call.node, time: moment.call.time, text: moment.text };
    const example = `${run.plan.nodes[0]}@${Math.floor(violation.atMs ?? 0)}ms`;
    throw refuse(`no call of a node shows this violation; name a node and a time, such as ${example}`);
  };
}

function operationFinder(number: number, run: TestRun, refuse: (reason: string) => UsageError): MomentFinder {
  const count = countInvocations(run.history);
  if (number < 1 || number > count) throw refuse(`the run has operations 1 to ${count}`);
  return (journal) => {
    const followed = new Tracker(run, journal).followNumbered(number);
    const reply = followed && replyOf(followed);
    const call = reply ?? [...(followed?.calls.keys() ?? [])].findLast(({ node }) => node !== clientMachine);
    if (call === undefined) throw refuse('no node received this operation');
    const text = `${call.node} ${reply ? 'replies to' : 'makes its last call for'} operation ${number}`;
    return { node: call.node, time: call.time, text };
  };
}
