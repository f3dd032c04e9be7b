// Describes the code behind the steps that `why` highlights, for the terminal and for the report.

import { shellWords } from '../../../harness/core/process/shell-words.ts';
import type { Evidence, Frame, Step, StepCode } from '../../../harness/run-directory/explanation.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import { isClientMessage, isSameStep } from './merged-steps.ts';

const maxOwnFrames = 6;
const maxLogLineLength = 240;
/** The end of the name of a function that only reports a failure, such as `raftAssertFailed` or `(*Logger).Panicf`. */
const failureHelper =
  /(?:^|_)(?:(?:assert(?:ion)?|abort|panic|fatal|die|unreachable|invariant)(?:f|ln)?(?:_(?:fail(?:ed|ure)?|error|handler|impl|internal|with_[a-z]+|msg|true|that|equals?))*|check_(?:failed|state|argument))_*$|^(?:must|fail|check|require)$/;
const maxPathParts = 2;
const maxNameLength = 120;

/** Of Go's import path only the package's name remains, which comes before a major version such as `/v3`. */
export function functionText({ function: name }: Frame): string {
  const unversioned = name.replace(/^([\w.~%/-]+)\/v\d+(?=\.[^/]*$)/, '$1');
  return shortened(safeLine(unversioned.replace(/^[\w.~-]+(?:\/[\w.~%-]+)*\//, '')), maxNameLength);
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

function isFailureHelper({ function: name }: Frame): boolean {
  const unqualified = name.split(/[.:]/).at(-1) ?? '';
  return failureHelper.test(unqualified.replace(/(?<=[a-z\d])(?=[A-Z])/g, '_').toLowerCase());
}

export type StepWithCode = Pick<Step, 'kind' | 'code'>;

/** The logged exceptions, in the form of highlights. */
export function exceptionHighlights({
  exceptions = [],
}: Pick<Evidence, 'exceptions'>): readonly { readonly text: string; readonly step: StepWithCode }[] {
  return exceptions.map(({ text, stack }) => ({
    text,
    step: { kind: 'log', code: { stack, returned: [], elsewhere: [] } },
  }));
}

export interface Paragraph {
  readonly text: string;
  /** The indented lines below it. A frame and its source line are one item. */
  readonly items: readonly string[];
  /** The last items matter most, as in a log. Default: the first, as in a stack. */
  readonly endsWithCause?: true;
}

export function exceptionParagraphs(evidence: Pick<Evidence, 'exceptions'>): readonly Paragraph[] {
  return exceptionHighlights(evidence).map(({ text, step }) => ({ text, items: codeItems(step) }));
}

/** The innermost frames of the store's own code. A failure's frames begin after the `helpers` that only report it. */
export function ownFrames({ kind, code }: StepWithCode): {
  frames: readonly Frame[];
  helpers: readonly Frame[];
} {
  const own = code?.stack.filter(({ isOwn }) => isOwn) ?? [];
  const mayReportFailure = kind === 'failure' || kind === 'log';
  const first = mayReportFailure
    ? Math.max(
        0,
        own.findIndex((frame) => !isFailureHelper(frame)),
      )
    : 0;
  return { frames: own.slice(first, first + maxOwnFrames), helpers: own.slice(0, first) };
}

/**
 * The highlights, each with only the code that sets it apart. Every reply passes through the same handlers, so a frame says
 * nothing if the other operations have it too. The stack of a write or a crash stays whole, as does a line of the user's project.
 */
export function distinctHighlights({ highlights, diagrams }: Evidence): Evidence['highlights'] {
  return highlights.map(({ text: observed, isGuess, step }) => {
    const text = isGuess ? guessText(observed) : observed;
    const { code } = step;
    if (code === undefined) return { text, step };
    const others = diagrams
      .filter(({ steps }) => steps.length > 0 && !steps.some((each) => isSameStep(each, step)))
      .map(({ steps }) =>
        steps.flatMap(({ code: its }) => (its ? [...its.stack, ...its.returned, ...its.elsewhere] : [])),
      )
      .filter((frames) => frames.length > 0)
      .map((frames) => new Set(frames.map(frameText)));
    const isDistinct = (frame: Frame): boolean =>
      others.length === 0 || others.some((frames) => !frames.has(frameText(frame)));
    const innermost = code.stack.find(({ isOwn }) => isOwn);
    const [returned, elsewhere] = [code.returned.filter(isDistinct), code.elsewhere.filter(isDistinct)];
    const stack = code.stack.filter(
      (frame) =>
        !isClientMessage(step) || isDistinct(frame) || (frame === innermost && frame.source !== undefined),
    );
    return { text, step: { ...step, code: { stack, returned, elsewhere } } };
  });
}

export function guessText(cause: string): string {
  return `Possible cause (a guess): ${cause}`;
}

export function helpersText(helpers: readonly Frame[]): string {
  return `reported through ${helpers.toReversed().map(functionText).join(', ')}`;
}

export function logLineText(line: string): string {
  return shortened(safeLine(line), maxLogLineLength);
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

/** The most telling first. `historyGuess` is a possible cause that was found without the system calls. */
export function evidenceParagraphs(evidence: Evidence, historyGuess?: string): readonly Paragraph[] {
  // Further guesses tend to restate the first, and the report has them.
  const guess = evidence.highlights.find(({ isGuess }) => isGuess);
  // Without its code, a reply only repeats one of the steps.
  const shown = evidence.highlights.filter((each) =>
    each.isGuess ? each === guess : each.step.kind !== 'message' || each.step.code !== undefined,
  );
  const highlights = distinctHighlights({ ...evidence, highlights: shown });
  return [
    ...(historyGuess === undefined ? [] : [{ text: guessText(historyGuess), items: [] }]),
    ...highlights.map(({ text, step }) => ({ text: `${text}.`, items: codeItems(step) })),
    ...exceptionParagraphs(evidence),
    ...evidence.gaps.map((text) => ({ text, items: [] })),
    // Beside a possible cause, what other nodes did would read like a second one.
    ...((guess ?? historyGuess) === undefined ? logParagraphs(evidence) : []),
  ];
}

function logParagraphs({ logs = [], elections = [] }: Evidence): readonly Paragraph[] {
  const seen = {
    title: 'Elections that Faultline saw during the violation',
    lines: elections.map(({ time, from, text }) => `${(time / 1e9).toFixed(3)} s  ${from} ${text}`),
  };
  return [...logs, ...(elections.length === 0 ? [] : [seen])].map(({ title, lines }) => ({
    text: `${title}:`,
    items: lines.map((line) => `  ${logLineText(line)}`),
    endsWithCause: true,
  }));
}

function codeItems(step: StepWithCode): readonly string[] {
  if (step.code === undefined) return [];
  const { frames: own, helpers } = ownFrames(step);
  return [
    ...own.map((frame, index) => {
      const source = frame.source === undefined ? '' : `\n      ${safeLine(frame.source)}`;
      return `  ${index === 0 ? 'in' : 'from'} ${frameText(withShortPath(frame))}${source}`;
    }),
    ...(helpers.length === 0 ? [] : [`  ${helpersText(helpers)}`]),
    ...otherFunctions(step.code).flatMap(({ label, frames }) =>
      frames.map(
        (frame, index) =>
          `  ${index === 0 ? label : ' '.repeat(label.length)} ${frameText(withShortPath(frame))}`,
      ),
    ),
  ];
}
