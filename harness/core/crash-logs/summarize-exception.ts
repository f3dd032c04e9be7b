// Reduces a logged exception to what a result says about it: its message, its kind, and the application's frames.

import type { LoggedException } from '../../../checkers/excused-event.ts';
import { kindOfError } from '../error-kind.ts';
import { isOutageText } from '../outage-errors.ts';
import { typeName } from './crash-place.ts';
import { endOfFile, failedAssertion, programmingError, textOf } from './exit-kind.ts';
import { causeLine, findFatalException, type LoggedFrame } from './fatal-exception.ts';
import { isApplicationFrame, isRuntimeFrame } from './library-frames.ts';
import type { ExceptionText } from './logged-exceptions.ts';

const maxFrames = 6;
const maxMessageLength = 300;
/** What Python, Java and Ruby print when an exception ends a thread. */
const threadEnd = /^Exception in thread |^#<Thread:.* terminated with exception/;
const assertionType = /Assertion(?:Error|Failed\w*)$/;

export interface ExceptionReader {
  /** Whether the system counts this error as an outage, besides the built-in ones. */
  readonly listsOutage: (text: string) => boolean;
  readonly mask: (text: string) => string;
}

export function summarizeException(
  { lines, parse }: ExceptionText,
  node: string,
  { listsOutage, mask }: ExceptionReader,
): LoggedException | undefined {
  const exception = parse();
  if (exception === undefined) return undefined;
  const { runtime, start, frames } = exception;
  const { text, cause = '' } = textOf(exception, lines);
  const isOutage =
    [isOutageText, listsOutage].some((test) => test(`${text}\n${cause}`)) || endOfFile.test(text);
  const stackAt = runtime === 'python' ? lines.findIndex((line) => line.includes('Traceback (most')) : start;
  const endsThread = lines.slice(Math.max(0, stackAt - 1), stackAt + 1).some((line) => threadEnd.test(line));
  const isBug = programmingError.test(text) || failedAssertion.test(text);
  const otherKind = isBug ? 'bug' : endsThread ? 'dead-thread' : isOutage ? 'outage' : 'error';
  const root = runtime === 'java' ? lines.findLast((line) => line.startsWith('Caused by: ')) : undefined;
  // A logger's prefix or a thread's name may come first.
  const own = exception.message.replace(/^Exception in thread ".*?" /, '');
  const message = /^(?:\d|\[)/.test(own) ? own.slice(Math.max(0, own.search(typeName))) : own;
  const application = (frames.some(isApplicationFrame) ? frames : outerFrames(lines)).filter(
    isApplicationFrame,
  );
  return {
    node,
    message: [message, ...(root === undefined ? [] : [root])]
      .map((part) => mask(part.slice(0, maxMessageLength)))
      .join('; '),
    kind: assertionType.test(typeName.exec(message)?.[0] ?? '') ? 'assertion' : otherKind,
    frames: (application.length > 0 ? application : frames.filter((frame) => !isRuntimeFrame(frame))).slice(
      0,
      maxFrames,
    ),
  };
}

/** A root cause may come from a library's own thread or callback, and then only the outer exception shows the application. */
function outerFrames(lines: readonly string[]): readonly LoggedFrame[] {
  const cause = lines.findIndex((line) => causeLine.test(line));
  return cause === -1 ? [] : (findFatalException(lines.slice(0, cause))?.frames ?? []);
}

export function exceptionKey(exception: LoggedException): string {
  return `${exceptionSite(exception)}, ${exception.kind}`;
}

/** Equal for exceptions of one type from one line, whatever IDs their messages have. */
export function exceptionSite({ message, frames: [frame] }: LoggedException): string {
  const type = frame === undefined ? undefined : typeName.exec(message)?.[0];
  const place =
    frame === undefined ? '' : ` in ${frame.function} (${frame.file?.split('/').at(-1)}:${frame.line})`;
  return `${type ?? kindOfError(message)}${place}`;
}
