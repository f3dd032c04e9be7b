// The stack that Node.js, Python or Java printed when it crashed.

import type { UnexpectedExit } from '../../core/environment.ts';
import { exceptionOf } from '../../core/process/crash-site.ts';
import { type LoggedFrame, pythonFrames } from '../../core/process/fatal-exception.ts';
import type { Frame } from '../../run/observers/explanation.ts';
import { withSource } from './source-lines.ts';

const maxFrames = 32;
const runtimeFile = /^(?:node:|internal\/|<)|\/lib(?:64)?\/python[\d.]+\/(?!(?:site|dist)-packages\/)/;
const runtimeClass = /^(?:javax?|jdk|sun|com\.sun|kotlinx?|scala|clojure)\./;

/** Innermost first; empty if the log has none. Installed packages count as own code, since the store is often one of them. */
export function loggedStack(exit: UnexpectedExit): Frame[] {
  const frames = exceptionOf(exit)?.frames ?? faultHandlerFrames(exit.lastWords.replaceAll('\r', ''));
  return frames.slice(0, maxFrames).map((frame) => {
    const isRuntime = runtimeFile.test(frame.file ?? '') || runtimeClass.test(frame.function);
    return isRuntime ? frame : withSource({ ...frame, isOwn: true }, Infinity);
  });
}

/** What Python prints for a fatal signal. */
function faultHandlerFrames(log: string): readonly LoggedFrame[] {
  const [, frames = ''] = /^Current thread .*\(most recent call first\):\n((?: .*\n?)+)/m.exec(log) ?? [];
  return pythonFrames(frames.split('\n'));
}
