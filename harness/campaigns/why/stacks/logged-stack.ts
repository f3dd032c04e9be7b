// The stack that Node.js, Python or Java printed when it crashed.

import { exceptionOf } from '../../../core/crash-logs/crash-site.ts';
import { type LoggedFrame, pythonFrames } from '../../../core/crash-logs/fatal-exception.ts';
import { isApplicationFrame, isRuntimeFrame } from '../../../core/crash-logs/library-frames.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';
import type { Frame } from '../../../run-directory/explanation.ts';
import { withSource } from './source-lines.ts';

const maxFrames = 32;
/** Enough to show what failed, and few enough to leave room for the application's frames. */
const maxLibraryFrames = 2;

/** Innermost first; empty if the log has none. Installed packages count as own code, since the store is often one of them. */
export function loggedStack(exit: UnexpectedExit): Frame[] {
  const frames = exceptionOf(exit)?.frames ?? faultHandlerFrames(exit.lastWords.replaceAll('\r', ''));
  const libraries = frames.filter((frame) => !isRuntimeFrame(frame) && !isApplicationFrame(frame));
  const hidden = frames.some(isApplicationFrame) ? libraries.slice(maxLibraryFrames) : [];
  return frames
    .filter((frame) => !hidden.includes(frame))
    .slice(0, maxFrames)
    .map((frame) => (isRuntimeFrame(frame) ? frame : withSource({ ...frame, isOwn: true }, Infinity)));
}

/** What Python prints for a fatal signal. */
function faultHandlerFrames(log: string): readonly LoggedFrame[] {
  const [, frames = ''] = /^Current thread .*\(most recent call first\):\n((?: .*\n?)+)/m.exec(log) ?? [];
  return pythonFrames(frames.split('\n'));
}
