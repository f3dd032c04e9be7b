// Adds what the nodes' logs show of a violation, in any environment: their exceptions, and a crash's stack or else the lines around it.

import { exceptionText, mostTellingFirst } from '../../../../checkers/excused-event.ts';
import { plural } from '../../../../checkers/plural.ts';
import { momentText } from '../../../../checkers/time-text.ts';
import {
  linesAround,
  logBeforeCrash,
  maxNanosAfter,
  timedLine,
} from '../../../../reports/model/logs/nearest-lines.ts';
import { aroundViolation } from '../../../../reports/model/logs/node-logs.ts';
import { actionsCitedBy } from '../../../../reports/model/violation/cited-actions.ts';
import { readLogs } from '../../../check/read-watched-nodes.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { Evidence, LogExcerpt, Step } from '../../../run-directory/explanation.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { powerDamage } from '../../../verdict/details.ts';
import { signatureOf } from '../../runner/attempt.ts';
import { exitOf, occurredAt, type RunViolation } from '../../runner/run-violation.ts';
import { loggedStack } from '../stacks/logged-stack.ts';
import { withSource } from '../stacks/source-lines.ts';
import { raftMessages } from './raft-messages.ts';

const maxNodes = 5;
const maxExceptions = 2;
const searchedLines = 500;
/** Older lines are not from around the violation. */
const maxNanosNear = 30_000 * nanosPerMs;

export async function withLogEvidence(
  steps: Evidence,
  run: TestRun,
  violation: RunViolation,
  directory: string,
): Promise<Evidence> {
  const exit = exitOf(violation);
  const exceptions = exceptionsOf(run, exit !== undefined || steps.highlights.length > 0);
  const evidence = { ...steps, ...(exceptions.length > 0 && { exceptions }) };
  const messages = await raftMessages(run, signatureOf(violation), directory);
  if (messages !== undefined) return { ...evidence, logs: [messages] };
  const known = exit === undefined || showsOwnCode(evidence) ? evidence : withLoggedStack(evidence, exit);
  const hasSteps =
    exit === undefined && known.highlights.length > 0 && known.diagrams.some(({ steps }) => steps.length > 0);
  if (hasSteps || showsOwnCode(known)) return known;
  const logs = exit === undefined ? await logsAround(run, violation, directory) : [logBeforeCrash(exit)];
  return {
    ...known,
    logs: logs.flatMap(({ title, lines }) => (lines.length > 0 ? { title, lines: [...lines] } : [])),
  };
}

/** Outage errors are expected after a fault, so they are shown only if there is nothing better. */
export function exceptionsOf(
  { result }: TestRun,
  hasOtherEvidence: boolean,
): NonNullable<Evidence['exceptions']> {
  const all = mostTellingFirst(result.excused ?? []).flatMap(({ exception, count }) =>
    exception ? { ...exception, count } : [],
  );
  const telling = all.filter(({ kind }) => kind !== 'outage');
  return (telling.length > 0 || hasOtherEvidence ? telling : all)
    .slice(0, maxExceptions)
    .map((exception) => ({
      text: `After a fault, ${exceptionText({ ...exception, frames: [] })}${exception.count === 1 ? '' : ` (${plural(exception.count, 'time')})`}`,
      stack: exception.frames.map((frame) => withSource({ ...frame, isOwn: true }, Infinity)),
    }));
}

function showsOwnCode({ highlights }: Evidence): boolean {
  return highlights.some(({ step }) => step.code?.stack.some(({ isOwn }) => isOwn));
}

function withLoggedStack(evidence: Evidence, exit: UnexpectedExit): Evidence {
  const stack = loggedStack(exit);
  if (stack.length === 0) return evidence;
  const [crash] = evidence.highlights;
  // A core file would show only the interpreter, so the step has no moment to debug.
  const step: Step = {
    time: crash?.step.time ?? exit.time ?? 0,
    kind: 'failure',
    from: exit.node,
    text: crash?.step.text ?? 'crashes',
  };
  const text = `${crash?.text ?? `${exit.node} crashes`}. Its log has the stack`;
  return {
    ...evidence,
    highlights: [{ text, step: { ...step, code: { stack, returned: [], elsewhere: [] } } }],
    gaps: [],
  };
}

async function logsAround(
  run: TestRun,
  violation: RunViolation,
  directory: string,
): Promise<readonly LogExcerpt[]> {
  const { history, plan, watched } = run;
  const end = history.length === 0 ? 0 : history.time(history.length - 1);
  // A property may fail minutes after the action that it is about.
  const [action] = actionsCitedBy(run, signatureOf(violation));
  const time =
    action === undefined
      ? occurredAt(run, violation)
      : history.time(Math.max(action.index, history.partner(action.index)));
  const at = time ?? end;
  const nodes = involvedNodes(plan.nodes, violation);
  // What nodes log after the history has ended is about their shutdown.
  const window = {
    from: at,
    to: Math.max(at, Math.min(end, at + maxNanosAfter)),
    linesBefore: searchedLines,
    moments: [at],
  };
  const logs = await readLogs({ ...run, plan: { ...plan, nodes } }, watched?.leaders ?? [], directory, [
    window,
  ]);
  // A stuck node may have been silent for long, so only a wrong result limits the age of lines. Those of the startup have negative times.
  const began = violation.counterexample?.from ?? Math.min(at, aroundViolation);
  const since = began - aroundViolation;
  const moment = `${momentText(at)}${action === undefined ? '' : `, when ${action.name} ended`}`;
  const when = time === undefined ? 'at the end of the run' : `around ${moment}`;
  return nodes.map((node) => {
    const shown = linesAround(logs, node, at).filter((line) => line.time >= since);
    const isSilent = time !== undefined && shown.every((line) => line.time < at - maxNanosNear);
    const subject = isSilent ? `last log lines before ${moment}` : `log ${when}`;
    const damage = powerDamage(history, node, at);
    return {
      title: `${node}'s ${subject}${damage === undefined ? '' : ` (${damage})`}`,
      lines: shown.map(timedLine),
    };
  });
}

/** The nodes that served its operations. Any other violation, such as a stall, may involve every node. */
function involvedNodes(
  nodes: readonly string[],
  { counterexample, detail }: RunViolation,
): readonly string[] {
  const serving = nodes.filter((name) => counterexample?.operations.some(({ node }) => node === name));
  const isNamed = (name: string): boolean => name === Object(detail).node;
  return serving.length > 0
    ? serving.slice(0, maxNodes)
    : nodes.toSorted((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
}
