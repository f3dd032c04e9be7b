// Describes the code behind the steps that `why` highlights, for the terminal and for the report.

import { shellWords } from '../../harness/core/process/shell-words.ts';
import type { Evidence, Frame, StepCode } from '../../harness/run/observers/explanation.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { wrappedText } from '../text/wrap-text.ts';

const maxOwnFrames = 3;
const maxNameLength = 120;

/** Without Go's import path. */
export function functionText({ function: name }: Frame): string {
  return shortened(safeLine(name.replace(/^[\w.~-]+(?:\/[\w.~%-]+)*\//, '')), maxNameLength);
}

/** `server.go:31`; empty if the file is unknown. */
export function locationText({ file, line }: Frame): string {
  return file === undefined ? '' : safeLine(line === undefined ? file : `${file}:${line}`);
}

export function frameText(frame: Frame): string {
  const location = locationText(frame);
  return location === '' ? functionText(frame) : `${functionText(frame)} at ${location}`;
}

/** The innermost frames of the store's own code. */
export function ownFrames({ stack }: StepCode): readonly Frame[] {
  return stack.filter(({ isOwn }) => isOwn).slice(0, maxOwnFrames);
}

export function returnedLabel({ isFromOtherThreads }: StepCode): string {
  return isFromOtherThreads ? 'meanwhile, other threads ran' : 'after running';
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
      `  ${index === 0 ? 'in' : 'from'} ${frameText(frame)}`,
      ...(frame.source === undefined ? [] : [`      ${safeLine(frame.source)}`]),
    ]),
    ...code.returned.map(
      (frame, index) =>
        `  ${index === 0 ? returnedLabel(code) : ' '.repeat(returnedLabel(code).length)} ${frameText(frame)}`,
    ),
  ];
}
