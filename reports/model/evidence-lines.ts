// Describes the code behind the steps that `why` highlights, for the terminal and for the report.

import { shellWords } from '../../harness/core/process/shell-words.ts';
import type { Evidence, Frame, StepCode } from '../../harness/run/observers/explanation.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { wrappedText } from '../text/wrap-text.ts';

const maxOwnFrames = 3;
const maxPathParts = 2;
const maxNameLength = 120;

/** Without Go's import path. */
export function functionText({ function: name }: Frame): string {
  return shortened(safeLine(name.replace(/^[\w.~-]+(?:\/[\w.~%-]+)*\//, '')), maxNameLength);
}

/** `server.go:31`; empty if the file is unknown. */
export function locationText({ file, line }: Frame): string {
  return file === undefined ? '' : safeLine(line === undefined ? file : `${file}:${line}`);
}

/** The last parts of a long path are enough to find the file. */
export function withShortPath(frame: Frame): Frame {
  const parts = frame.file?.split('/') ?? [];
  return parts.length <= maxPathParts + 1
    ? frame
    : { ...frame, file: `…/${parts.slice(-maxPathParts).join('/')}` };
}

export function frameText(frame: Frame): string {
  const location = locationText(frame);
  return location === '' ? functionText(frame) : `${functionText(frame)} at ${location}`;
}

/** The innermost frames of the store's own code. */
export function ownFrames({ stack }: StepCode): readonly Frame[] {
  return stack.filter(({ isOwn }) => isOwn).slice(0, maxOwnFrames);
}

/** The functions that ran and are not on the stack, in groups that are not empty. */
export function otherFunctions({
  returned,
  elsewhere,
}: StepCode): readonly { label: string; frames: readonly Frame[] }[] {
  return [
    { label: 'after running', frames: returned },
    { label: 'other threads ran', frames: elsewhere },
  ].filter(({ frames }) => frames.length > 0);
}

export function debugCommand(directory: string, moment: string): string {
  return shellWords(['faultline', 'replay', directory, '--debug', moment]);
}

/** Each paragraph begins with an empty line. */
export function evidenceLines(
  { highlights, gaps }: Evidence,
  directory: string,
  width: number,
): readonly string[] {
  const paragraph = (text: string): string[] => ['', wrappedText(safeLine(text), width)];
  const moment = highlights.find(({ step }) => step.code !== undefined)?.step.moment;
  return [
    ...highlights.flatMap(({ text, step: { code } }) => [
      ...paragraph(`${text}.`),
      ...(code ? codeLines(code) : []),
    ]),
    ...gaps.flatMap(paragraph),
    ...(moment === undefined ? [] : ['', `Debug:   ${debugCommand(directory, moment)}`]),
  ];
}

function codeLines(code: StepCode): readonly string[] {
  return [
    ...ownFrames(code).flatMap((frame, index) => [
      `  ${index === 0 ? 'in' : 'from'} ${frameText(withShortPath(frame))}`,
      ...(frame.source === undefined ? [] : [`      ${safeLine(frame.source)}`]),
    ]),
    ...otherFunctions(code).flatMap(({ label, frames }) =>
      frames.map(
        (frame, index) =>
          `  ${index === 0 ? label : ' '.repeat(label.length)} ${frameText(withShortPath(frame))}`,
      ),
    ),
  ];
}
