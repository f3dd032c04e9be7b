// Finds the call at which a node crashed, logged a forbidden line or reported a failed assertion. Pure.

import { constants } from 'node:os';
import type { UnexpectedExit } from '../../core/environment.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type Assertion, assertionsPart, collectAssertions } from '../../run/assertions/assertions.ts';
import type { ForbiddenLine } from '../../run/verdict/forbidden-lines.ts';
import type { Activity, Crash, FileWrite } from '../inspection/journal.ts';
import type { RunViolation } from '../runner/run-violation.ts';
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
  { shape, detail, atMs }: RunViolation,
  activity: readonly Activity[],
): KeyMoment | undefined {
  if (detail === undefined) return undefined;
  if (shape === 'crashes') {
    const call = crashOn(
      (detail as UnexpectedExit).node,
      ((atMs ?? -Infinity) - maxNoticeMs) * nanosPerMs,
      activity,
    );
    return call && { text: `${call.node} ${crashText(call)}`, call };
  }
  const outputs = activity.filter((event): event is FileWrite => event.kind === 'write' && isOutput(event));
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

/** The node's first crash that ended its process at or after `since`. */
function crashOn(node: string, since: number, activity: readonly Activity[]): Crash | undefined {
  const crashes = activity.filter((event) => event.kind === 'crash').filter((crash) => crash.node === node);
  for (const end of activity) {
    if (
      end.kind !== 'end' ||
      end.node !== node ||
      end.time < since ||
      end.signal === constants.signals.SIGKILL
    )
      continue;
    const crash = crashes.find(
      ({ process, time }) => process === end.process && end.time - time <= maxHandlerNanos,
    );
    if (crash !== undefined) return crash;
  }
  return undefined;
}
