// Selects the parts of the nodes' logs for a report: all of a short log, and otherwise those around the violations. Lines are passed one by one, so that logs of
// any size need little memory.

import type { LeaderLine } from '../../../harness/facts/leader-claims.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { LogLine } from '../../../harness/run-directory/watched-nodes.ts';
import { missedRecovery } from '../operations/missed-recovery.ts';
import { citedActions, stepReports } from '../violation/cited-actions.ts';
import { incidentOf } from '../violation/incident.ts';
import { certainAt } from '../violation/wrong-answers.ts';
import { type Aligned, aligned, type ClockSample, stampOf } from './log-times.ts';

export const shownViolations = 3;
/** A page explains this many counterexamples in full. */
export const maxFullViolations = 10;
/** A violation shows this many earlier lines of each of its nodes. */
export const linesBeforeViolation = 6;
/** The time shown before the first operation of a violation and after its last, in nanoseconds. */
export const aroundViolation = 2e9;
/** For a long violation, only this many nanoseconds before it became certain are shown. */
const maxWindowNanos = 10e9;
const maxLinesPerNode = 150;
/** The nodes share this many lines for the logs that a report has in full. */
export const maxWholeLines = 1_500;
export const wholeRun: LogWindow = { from: -Infinity, to: Infinity };
const maxLineLength = 2_000;
/** A line without a time that arrives so soon after one with a time continues it, such as a stack trace. */
const continuationNanos = 1e9;

export interface LogWindow {
  /** Nanoseconds since the start of the history. */
  readonly from: number;
  readonly to: number;
  /** How many earlier lines to show, however old they are. */
  readonly linesBefore?: number;
  /** If there are too many lines, those nearest to these times are kept. Without any, the first ones are. */
  readonly moments?: readonly number[];
}

/** The periods that are shown of a long log, sorted by start. Overlapping windows are merged. */
export function logWindows(run: TestRun): LogWindow[] {
  const { history, result } = run;
  const windows = (result.counterexamples ?? []).slice(0, 1).flatMap((counterexample): LogWindow[] => {
    const certain = certainAt(history, counterexample);
    const proof = {
      from: Math.max(0, counterexample.from - aroundViolation, certain - maxWindowNanos),
      to: Math.min(Math.max(counterexample.to, certain), certain + maxWindowNanos) + aroundViolation,
      moments: [counterexample.from, certain],
    };
    const { time } = incidentOf(history, counterexample);
    return time === certain ? [proof] : [windowAround(time), proof];
  });
  for (const later of result.counterexamples?.slice(1, maxFullViolations) ?? [])
    windows.push(windowAround(incidentOf(history, later).time), windowAround(certainAt(history, later)));
  const missed = missedRecovery(history);
  // The cause of a stall is usually logged near the heal. Later lines tend to repeat, and the verdict quotes the last ones.
  if (missed !== undefined)
    windows.push({
      from: Math.max(0, missed.healedAt - aroundViolation),
      to: Math.min(missed.deadline, missed.healedAt + maxWindowNanos),
      moments: [missed.healedAt],
    });
  windows.push(...momentsOfViolations(run).slice(0, shownViolations).map(windowAround));
  const merged: LogWindow[] = [];
  for (const window of windows.sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last === undefined || window.from > last.to) merged.push(window);
    else {
      const both = [last, window].flatMap((each) => each.moments ?? []);
      merged[merged.length - 1] = { from: last.from, to: Math.max(last.to, window.to), moments: both };
    }
  }
  return merged;
}

/** For violations without a counterexample. A property may fail minutes after the action that it is about, so that comes first. */
export function momentsOfViolations(run: TestRun): readonly number[] {
  const cited = (stepReports(run) ?? []).flatMap((report) => citedActions(run, report).slice(0, 1));
  return [
    ...cited.map(({ index }) => run.history.time(index)),
    ...timedViolations(run).map(({ time }) => time),
  ];
}

function windowAround(time: number): LogWindow {
  return { from: Math.max(0, time - aroundViolation), to: time + aroundViolation, moments: [time] };
}

/** The violations that have a time instead of a counterexample, such as crashes and failed properties. */
export function timedViolations({ result }: TestRun): { readonly time: number; readonly sentence: string }[] {
  return Object.values(result.parts ?? {})
    .flatMap(({ violations = [] }) => violations)
    .flatMap(({ time, sentence }) => (time === undefined ? [] : [{ time, sentence }]));
}

/** The start of the history by the controller's clock, in milliseconds since 1970; undefined if it is unknown. */
export function historyBegan(
  run: Pick<TestRun, 'startedAt' | 'stages'>,
  leaders: readonly LeaderLine[],
): { readonly ms: number; readonly isExact: boolean } | undefined {
  const [line] = leaders;
  if (line !== undefined) return { ms: line.wallMs - line.time / 1e6, isExact: true };
  const started = Date.parse(run.startedAt);
  const operations = run.stages.findIndex(({ stage }) => stage === 'operations');
  if (Number.isNaN(started) || operations === -1) return undefined;
  return { ms: run.stages.slice(0, operations).reduce((sum, { ms }) => sum + ms, started), isExact: false };
}

/** Takes the lines of one node's log in order, and keeps those within the windows and a few before each window. */
export class LogParts {
  readonly #windows: readonly LogWindow[];
  readonly #moments: readonly number[];
  readonly #clock: readonly ClockSample[];
  readonly #beganMs: number;
  readonly #maxLines: number;
  readonly #kept: LogLine[] = [];
  /** The window that the last line was in or before, and the last lines before it. */
  #next: LogWindow | undefined;
  #before: LogLine[] = [];
  #latest: (Aligned & { readonly hasArrived?: true }) | undefined;
  #leftOut = 0;
  /** No kept line is farther from the moments. */
  #maxDistance = Infinity;

  constructor(options: {
    readonly windows: readonly LogWindow[];
    readonly clock: readonly ClockSample[];
    /** Milliseconds since 1970. */
    readonly beganMs: number;
    readonly maxLines?: number;
  }) {
    this.#maxLines = options.maxLines ?? maxLinesPerNode;
    this.#windows = options.windows;
    this.#moments = options.windows.flatMap(({ moments = [] }) => moments);
    this.#clock = options.clock;
    this.#beganMs = options.beganMs;
  }

  /** `arrivedMs`: when the line was seen in the log, in milliseconds since 1970. Without it, lines before the first timestamp are dropped. */
  offer(text: string, arrivedMs?: number): void {
    if (text.trim() === '') return;
    const stamp = stampOf(text);
    const latest = this.#latest;
    if (stamp !== undefined) {
      this.#latest = aligned((stamp - this.#beganMs) * 1e6, this.#clock, latest?.time ?? -Infinity);
    } else if (arrivedMs !== undefined) {
      const time = (arrivedMs - this.#beganMs) * 1e6;
      const toleratedTo =
        latest === undefined ? -Infinity : latest.time + (latest.hasArrived ? 0 : continuationNanos);
      if (time > toleratedTo) this.#latest = { time, hasArrived: true };
    }
    this.#take(text);
  }

  #take(text: string): void {
    if (this.#latest === undefined) return;
    const { hasArrived: _, ...aligned } = this.#latest;
    const { time } = aligned;
    const line = { ...aligned, text: text.slice(0, maxLineLength) };
    const next = this.#windows.find(({ to }) => time <= to);
    if (next !== this.#next) this.#keepLinesBefore();
    this.#next = next;
    if (next === undefined) return;
    if (time < next.from) {
      this.#before = [...this.#before, line].slice(-(next.linesBefore ?? linesBeforeViolation));
      return;
    }
    this.#keepLinesBefore();
    this.#keep(line);
  }

  /** They are the nearest lines if the node wrote nothing in the window. */
  #keepLinesBefore(): void {
    this.#kept.push(...this.#before.splice(0));
  }

  #keep(line: LogLine): void {
    if (this.#kept.length >= this.#maxLines) {
      this.#leftOut++;
      this.#replaceFarthest(line);
      return;
    }
    this.#kept.push(line);
  }

  #replaceFarthest(line: LogLine): void {
    const distanceOf = ({ time }: LogLine): number =>
      Math.min(...this.#moments.map((moment) => Math.abs(time - moment)));
    const distance = distanceOf(line);
    if (distance >= this.#maxDistance) return;
    const distances = this.#kept.map(distanceOf);
    this.#maxDistance = Math.max(...distances);
    if (distance >= this.#maxDistance) return;
    this.#kept.splice(distances.lastIndexOf(this.#maxDistance), 1);
    this.#kept.push(line);
  }

  get hasOverflowed(): boolean {
    return this.#leftOut > 0;
  }

  end(): { readonly lines: readonly LogLine[]; readonly leftOut: number } {
    return { lines: [...this.#kept, ...this.#before], leftOut: this.#leftOut };
  }
}
