// Finds the call at which a node crashed, logged a forbidden line or reported a failed assertion.

import { constants } from 'node:os';
import { firstIndex } from '../../../../checkers/first-index.ts';
import { type History } from '../../../../checkers/history/history.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { type Assertion, assertionsPart, collectAssertions } from '../../../facts/assertions.ts';
import type { ForbiddenLine } from '../../../facts/recorded-facts.ts';
import type { RunViolation } from '../../runner/run-violation.ts';
import type { Crash, FileWrite, ProcessEnd, Recorded } from '../inspection/journal.ts';
import { isSystemTool } from '../stacks/own-code.ts';
import { crashText } from './call-text.ts';
import { isOutput } from './follow-operation.ts';
import type { KeyMoment } from './key-moments.ts';

/** How long after a process has ended the run may record its exit. */
const maxNoticeMs = 1_000;
/** A handler may log a report and raise the signal again. Earlier signals were survived. */
const maxHandlerNanos = 100 * nanosPerMs;
/** A logger may write a long line in parts. */
const comparedLength = 80;

export function internalMoment(
  { shape, detail }: RunViolation,
  journal: Recorded,
  history: History,
): KeyMoment | undefined {
  if (detail === undefined) return undefined;
  if (shape === 'crashes') {
    const call = crashBehind(detail as UnexpectedExit, journal, history);
    return call && { text: `${call.node} ${crashText(call)}`, call };
  }
  const outputs = journal.activity.filter(
    (event): event is FileWrite => event.kind === 'write' && isOutput(event),
  );
  if (shape === 'logs') {
    const { node, text } = detail as ForbiddenLine;
    const start = Buffer.from(text.slice(0, comparedLength)).toString('latin1');
    const call = outputs.find((write) => write.node === node && write.bytes.includes(start));
    return call && { text: `${node} logs the forbidden line`, call };
  }
  if (shape !== assertionsPart) return undefined;
  const { message } = detail as Assertion;
  const call = outputs.find(({ node, bytes }) =>
    collectAssertions(new Map([[node, Buffer.from(bytes, 'latin1').toString()]])).assertions.some(
      (each) => each.message === message && each.example !== undefined,
    ),
  );
  return call && { text: `${call.node} fails the assertion "${message}"`, call };
}

/** Other processes may fail at about the same time: a start script's commands, or the node's previous process. */
function crashBehind(
  exit: UnexpectedExit,
  { activity, programs }: Recorded,
  history: History,
): Crash | undefined {
  const { node, time: since = -Infinity } = exit;
  const nextOp = firstIndex(history.length, (index) => history.time(index) > since);
  const until = nextOp < history.length ? history.time(nextOp) : Infinity;
  const crashes = activity.filter((event) => event.kind === 'crash').filter((crash) => crash.node === node);
  const candidates = activity.flatMap((end) => {
    if (end.kind !== 'end' || end.node !== node || end.signal === constants.signals.SIGKILL) return [];
    if (end.time < since - maxNoticeMs * nanosPerMs || end.time > until) return [];
    const crash = crashes.find(
      ({ process, time }) =>
        process === end.process && time <= end.time && end.time - time <= maxHandlerNanos,
    );
    const path = programs.find(({ number }) => number === crash?.program)?.path ?? '';
    return crash === undefined || isSystemTool(path) ? [] : { crash, end };
  });
  const matching = candidates.filter(({ end }) => hasStatusOf(exit, end));
  const best = matching.length > 0 ? matching : candidates;
  return (best.find(({ end }) => end.time >= since) ?? best.at(-1))?.crash;
}

/** A supervisor reports its child's fatal signal with an exit code of its own. */
function hasStatusOf({ code, signal }: UnexpectedExit, end: ProcessEnd): boolean {
  if (signal !== null) return end.signal === constants.signals[signal as NodeJS.Signals];
  return end.signal !== 0 || end.code === code;
}
