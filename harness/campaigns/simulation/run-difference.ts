// Compares two simulated runs of a store, and finds where they part.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { addedField } from '../../../checkers/history/added-calls.ts';
import { readSimulationFacts, type SimulationFacts } from '../../simulator/simulation-facts.ts';
import { hasSavedCalls, savedCalls } from './saved-calls.ts';

const maxShown = 200;

/** Whether the nodes did and wrote the same, and the clients recorded the same operations. */
export async function areIdentical(before: string, after: string): Promise<boolean> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  return (
    old !== undefined && old.hash === now?.hash && (await historyOf(before)) === (await historyOf(after))
  );
}

/** When a signal ended the run, in simulated time. For a run that did not record that, its end is close. */
export async function stoppedAtNs(directory: string): Promise<number | undefined> {
  const facts = await readSimulationFacts(directory);
  return facts?.signaledAtNs;
}

/** Whether the nodes did the same in all whole seconds before that time. False if there is none. */
export async function areIdenticalUntil(before: string, after: string, timeNs: number): Promise<boolean> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  const earlier = old?.checkpoints.filter(({ ms }) => ms < Math.floor(timeNs / 1e6)) ?? [];
  return earlier.length > 0 && earlier.every(({ hash }, i) => hash === now?.checkpoints[i]?.hash);
}

/** For two runs that are not identical. */
export async function firstDifference(before: string, after: string): Promise<string> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  if (old === undefined || now === undefined) return 'one of the two runs was cut short';
  if (old.hash === now.hash) return differenceOfHistories(await historyOf(before), await historyOf(after));
  const areTraced = hasSavedCalls(before) && hasSavedCalls(after);
  const line = areTraced ? await differenceOfTraces(savedCalls(before), savedCalls(after)) : undefined;
  return line ?? secondOfDifference(old, now);
}

/** A list of fault calls repeats the first failover without them. */
const addedMarks = new RegExp(`,"${addedField}":"[\\w-]+"(?=\\}$)`, 'gm');

/** The nemesis's evidence has PIDs, which may vary. Its faults are in the trace, so its lines are not compared. */
async function historyOf(directory: string): Promise<string> {
  const text = await readFile(join(directory, 'history.jsonl'), 'utf8').catch(() => '');
  return text
    .replaceAll(addedMarks, '')
    .replaceAll(/^(\{"index":\d+,"type":"\w+","process":"nemesis").*$/gm, '$1…');
}

function differenceOfHistories(before: string, after: string): string {
  const [old, now] = [before.split('\n'), after.split('\n')];
  const at = old.findIndex((line, i) => line !== now[i]);
  return `the nodes did the same, but line ${at + 1} of history.jsonl was ${quoted(old[at])}, and is now ${quoted(now[at])}`;
}

/** A line of a trace, with the text that follows it. */
interface Event {
  readonly line: string;
  readonly text?: string;
}

/** Only one of two equal texts may have been masked, so texts are shown and not compared. */
async function* eventsOf(lines: AsyncIterable<string>): AsyncGenerator<Event, undefined> {
  let last: Event | undefined;
  for await (const line of lines) {
    const [, text] = /^[\d.]+ text (.*)$/.exec(line) ?? [];
    if (text === undefined && last !== undefined) yield last;
    last = text === undefined ? { line } : last && { ...last, text };
  }
  if (last !== undefined) yield last;
}

/** Undefined if all lines are equal. */
export async function differenceOfTraces(
  before: AsyncIterable<string>,
  after: AsyncIterable<string>,
): Promise<string | undefined> {
  const [old, now] = [eventsOf(before), eventsOf(after)];
  try {
    for (;;) {
      const [{ value: one }, { value: two }] = await Promise.all([old.next(), now.next()]);
      if (one === undefined && two === undefined) return undefined;
      if (one?.line !== two?.line) return describeEvents(one, two);
    }
  } finally {
    await Promise.all([old.return(undefined), now.return(undefined)]);
  }
}

function describeEvents(one: Event | undefined, two: Event | undefined): string {
  const lines = [one, two].flatMap((event) => event?.line ?? []);
  const ms = Math.min(...lines.map((line) => Number.parseFloat(line)));
  const node = lines.map(nodeOf).find((name) => name !== undefined);
  const shown = (event: Event | undefined): string =>
    event?.text === undefined ? quoted(event?.line) : `${quoted(event.line)} (${quoted(event.text)})`;
  return `at ${(ms / 1000).toFixed(6)} s of the simulation${node === undefined ? '' : ` on ${node}`}, the first run has ${shown(one)}, and the second ${shown(two)}`;
}

/** Faults and the events of a whole connection name no single node. */
function nodeOf(line: string): string | undefined {
  const event = line.replace(/^\S+ (?:connection \d+: )?/, '');
  const [name = ''] = /^[^\s/:]+/.exec(event) ?? [];
  return ['', 'command', 'connection', 'triggered'].includes(name) ? undefined : name;
}

function quoted(line: string | undefined): string {
  if (line === undefined || line === '') return 'no more lines';
  return `"${line.length > maxShown ? `${line.slice(0, maxShown)}…` : line}"`;
}

function secondOfDifference(before: SimulationFacts, after: SimulationFacts): string {
  const at = before.checkpoints.findIndex(({ hash }, i) => hash !== after.checkpoints[i]?.hash);
  // If all are equal, the difference comes after the last one.
  const from = before.checkpoints.slice(0, at < 0 ? undefined : at).at(-1)?.ms ?? 0;
  return `after ${(from / 1000).toFixed(1)} s of the simulation; the first run has no trace that shows the line`;
}
