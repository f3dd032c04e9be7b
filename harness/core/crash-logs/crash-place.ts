// Names a crash by its kind of error and its place in the store's code, such as `SyntaxError in load (log.js:12)`. Pure.

import type { FatalException, LoggedFrame } from './fatal-exception.ts';
import { parseGoFrames, removeImportPath } from './go-frames.ts';
import { isApplicationFrame } from './library-frames.ts';
import { isInBundle, placeInBundle, registerDirectory } from './register-frames.ts';

export const typeName = /(?:[\w$]{1,80}(?:\.|::|\\)){0,20}(?:[A-Z][\w$]{0,80})?(?:Error|Exception)\b/;

/** Unrelated bugs end in such a function, so its caller is the place. */
const failingHelper =
  /assert|invariant|panic|fatal|unreachable|(?:^|\W)_*(?:must|check|ensure|fail|die|abort|throw|raise)\w*$/i;

/** `reason` is the decisive line of the log. Undefined if the log has no frame of the store's own. */
export function crashPlace(
  reason: string,
  exception: FatalException | undefined,
  lines: readonly string[],
): string | undefined {
  const isPanic = exception === undefined && reason.startsWith('panic: ');
  const frames = exception?.frames ?? (isPanic ? findPanickedStack(lines) : []);
  const frame = frames.find((each) => isApplicationFrame(each) && !failingHelper.test(each.function));
  if (frame?.file === undefined) return undefined;
  const type = isPanic
    ? 'panic'
    : typeName.exec(exception?.message.replace(/^Exception in thread ".*?" /, '') ?? '')?.[0];
  const place = `${type ?? 'error'} in ${frame.function} (${frame.file.split('/').at(-1)}:${frame.line})`;
  return isInBundle(frame) ? placeInBundle(place) : place;
}

/**
 * A place in the built-in register has no line, which any edit above it would change. Undefined for a failed assertion, whose claim is
 * the better name.
 */
export function registerPlace(reason: string, frame: Required<LoggedFrame>): string | undefined {
  const [type] = typeName.exec(reason) ?? [];
  if (type === undefined || type === 'AssertionError') return undefined;
  return `${type} in ${frame.function} (${frame.file.slice(registerDirectory.length)})`;
}

/** The stack of the goroutine that panicked. */
function findPanickedStack(lines: readonly string[]): readonly LoggedFrame[] {
  const report = lines.slice(lines.findLastIndex((line) => line.startsWith('panic: '))).join('\n');
  const [, stack = ''] = report.split(/^goroutine \d+ .*$/m);
  return parseGoFrames(stack.split('\n'))
    .filter(({ file }) => file !== undefined)
    .map((frame) => ({ ...frame, function: removeImportPath(frame.function) }));
}
