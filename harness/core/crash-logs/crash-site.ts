// Explains a crash with the decisive line of its log, and names it so that crashes from the same bug can be grouped.

import type { UnexpectedExit } from '../environment.ts';
import type { RunningVersion } from '../system.ts';
import { crashPlace, registerPlace } from './crash-place.ts';
import { exceptionReason, findCrashReport } from './crash-report.ts';
import { crashedText } from './crashed-text.ts';
import { type FatalException, findFatalException } from './fatal-exception.ts';
import { errorLine, excerptParts, significantLines } from './process-log.ts';
import { registerFrame } from './register-frames.ts';

type Exit = Pick<UnexpectedExit, 'code' | 'signal' | 'lastWords'>;

const maxLength = 300;

/** Such as `crashed with SIGABRT: raft.c:5: apply: Assertion … failed.` */
export function describeCrash(exit: Exit, running: Partial<RunningVersion> = {}): string {
  const { reason, lastLine } = explain(exit);
  const crashed = `${crashedText(running)}${running.downgradedFrom === undefined ? '' : ','} with ${describeStatus(exit)}`;
  const frame = registerFrame(exceptionOf(exit));
  const place = frame === undefined ? '' : `; in ${frame.function} (${frame.file}:${frame.line})`;
  if (reason !== undefined) return `${crashed}: ${reason.slice(0, maxLength)}${place}`;
  return lastLine === undefined ? crashed : `${crashed}; its log ends with: ${lastLine.slice(0, maxLength)}`;
}

/**
 * The crash's place in the store's code, since one bug has many messages. Without a stack, it is the decisive line without what varies
 * between runs, or else the signal or exit code.
 */
export function crashSite(exit: Exit, nodes: readonly string[] = []): string {
  const { reason = '' } = explain(exit);
  const exception = exceptionOf(exit);
  const frame = registerFrame(exception);
  const place = frame
    ? registerPlace(reason, frame)
    : crashPlace(reason, exception, excerptParts(exit.lastWords).lines);
  return place ?? (stableLine(reason, nodes) || describeStatus(exit));
}

function describeStatus({ code, signal }: Exit): string {
  return signal ?? `exit code ${code}`;
}

const logPrefix =
  /^(?:\d+:[A-Z] \d+ \w+ \d{4} [\d:.]+ [#*.-] |\[?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z| ?[+-][\d:]{4,5}| UTC)?\]? +|[IWEF]\d{4} [\d:.]+ +\d+ )/;

const fatalLine =
  /\b(?:FATAL|CRITICAL|EMERG)\b|\bfatal(?: error)?:|"(?:fatal|panic)"|level=(?:fatal|panic)|\[(?:fatal|crit(?:ical)?|emerg)\]|\b[Uu]nrecoverable\b|\b[Aa]borting\b/;
/** A line that reports no error. */
const routineLine =
  /\b(?:INFO|DEBUG|TRACE|LOG|DETAIL|HINT)\b|(?:\[|level=|"level":")(?:info|debug|trace|notice)\b|\bExiting JVM\b|\b(?:exiting|shut(?:ting)? down|bye)\W*$/;

/** Shells report a signal as 128 plus its number. */
function isSignal({ code, signal }: Exit): boolean {
  return signal !== null || (code !== null && code > 128 && code < 160);
}

/** The exception that ended the process, if its log has one. */
export function exceptionOf(exit: Exit): FatalException | undefined {
  return isSignal(exit) ? undefined : findFatalException(excerptParts(exit.lastWords).lines);
}

interface Quote {
  readonly reason?: string;
  readonly lastLine?: string;
}

function explain(exit: Exit): Quote {
  const exception = exceptionOf(exit);
  if (exception === undefined) return explainByLines(exit);
  return { reason: withoutPrefix(exceptionReason(exception, excerptParts(exit.lastWords).lines)) };
}

function explainByLines(exit: Exit): Quote {
  const lastWords = excerptParts(exit.lastWords).end;
  const report = findCrashReport(lastWords.split(/\r?\n/));
  if (report !== undefined) return { reason: withoutPrefix(report.reason) };
  const lines = significantLines(lastWords).filter((line) => !/^\s/.test(line));
  const last = lines.at(-1);
  if (last === undefined) return {};
  const fatalAt = lines.findLastIndex((line) => fatalLine.test(line));
  if (fatalAt !== -1) return { reason: withoutPrefix(errorLine(lines.slice(fatalAt).join('\n'))) };
  // A signal strikes without warning, so earlier errors are unrelated.
  if (isSignal(exit)) return { lastLine: withoutPrefix(last) };
  const recent = lines.filter((line) => !routineLine.test(line)).slice(-3);
  const latest = recent.at(-1);
  if (latest === undefined) return { lastLine: withoutPrefix(last) };
  // A line without a timestamp may continue the message before it.
  return {
    reason: withoutPrefix(logPrefix.test(latest) ? latest : errorLine(recent.join('\n'))),
  };
}

function withoutPrefix(line: string): string {
  return line.replace(logPrefix, '').trim();
}

const sourceLocation = String.raw`[\w-]+\.(?:c|cc|cpp|h|hpp|go|rs|java|kt|scala|py|[cm]?js|ts|zig|erl|exs?):\d+`;
const variable = new RegExp(
  String.raw`(${sourceLocation})|\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{8,}(?:-[\da-f]{4,})*\b|(?:(?<!\w)-)?\d+(?:[.:]\d+)*`,
  'gi',
);

/** Removes timestamps, directories and thread names, and replaces node names and all numbers but source lines. */
export function stableLine(line: string, nodes: readonly string[] = []): string {
  return withoutPrefix(line.slice(0, 10 * maxLength))
    .replace(/^thread '.*?' (?:\(\d+\) )?/, '')
    .replace(/(?<![\w.])\/(?:[\w.@:+-]+\/)+/g, '')
    .replace(/\w+(?:[.-]\w+)*/g, (word) => (nodes.includes(word) ? 'NODE' : word))
    .replace(variable, (_, location: string | undefined) => location ?? 'N')
    .replace(/\s+/g, ' ')
    .trim()
    .slice(0, maxLength);
}
