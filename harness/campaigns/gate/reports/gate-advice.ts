// What to change so that a gate without a verdict gets one. Pure.

import { type Checklist, type ChecklistItem, countsAgainstStore } from '../../../../checkers/checklist.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import type { TestOutcome } from '../test-outcome.ts';

const maxLines = 5;
const fuzzLonger = 'fuzz for longer with "faultline gate --resume --fuzz DURATION"';
const readReport = "find out in the campaign's report why some trials reached no verdict";
const resume = 'run the rest with "faultline gate --resume"';

/** Each line once. Empty if the gate is valid or invalid. */
export function gateAdvice(verdict: GateVerdict): readonly string[] {
  const { conclusion, tests, campaign, missing, checklist, gate } = verdict;
  if (conclusion === 'valid' || conclusion === 'violation' || gate.blockedBy !== undefined) return [];
  if (gate.isRepetition) return [...new Set(tests.flatMap(({ attempt }) => attempt?.advice ?? []))];
  if (conclusion === 'interrupted') return [resume];
  const isSkipped = ({ state, testCase }: TestOutcome): boolean =>
    state === 'not-run' && !checklist.some(({ name }) => name === testCase.name);
  const open = (campaign?.verdict.checklist ?? []).filter(({ status }) => status === 'not-shown');
  const isFuzzingOpen = checklist.some(({ name, status }) => name === 'fuzzing' && status === 'not-shown');
  const lines = [
    ...tests.filter((test) => !isSkipped(test)).flatMap((test) => adviceOnTest(test) ?? []),
    ...(campaign?.ended === 'never-valid'
      ? [`fix the adapter or the store, and then ${retry(open)}`]
      : adviceOnCampaign(open)),
    ...(isFuzzingOpen ? [resume] : []),
  ];
  // A requirement is usually missing only because its runs have no verdict.
  if (lines.length === 0 && missing.length > 0)
    return [`the gate lacks ${list(missing)}: add such a test, or change the requirement`];
  return [...new Set(lines)].slice(0, maxLines);
}

/** A resumed gate keeps each run that counts against the store. */
function retry(items: Checklist): string {
  return countsAgainstStore(items) ? 'run the gate again' : resume;
}

function adviceOnTest({ state, attempt, checklist }: TestOutcome): string | undefined {
  if (state === 'not-run') return `merge the results of all shards, raise --budget, or ${resume}`;
  if (state === 'harness-failure') return `fix the harness failure, and then ${retry(checklist)}`;
  if (state !== 'unknown') return undefined;
  return attempt?.advice ?? 'open the report of each unknown test, whose checklist says what it did not show';
}

/** An obstacle, or too few trials, usually explains the other items. */
function adviceOnCampaign(open: Checklist): readonly string[] {
  const causes = open.filter(({ kind, obstacle }) => kind === 'run' || obstacle !== undefined);
  if (causes.length > 0 || open.length === 0) return causes.map((cause) => adviceOnCause(cause, open));
  const faults = open.filter(({ kind }) => kind === 'fault' || kind === 'target').map(({ name }) => name);
  if (faults.length === 0 && open.some(({ kind }) => kind === 'combination')) return [readReport];
  return [faults.length === 0 ? fuzzLonger : `${fuzzLonger}, or leave ${list(faults)} out of the campaign`];
}

function adviceOnCause({ name, obstacle }: ChecklistItem, open: Checklist): string {
  if (name === 'campaign' && obstacle === 'harness-failure')
    return `fix the harness failure, and then ${retry(open)}`;
  if (obstacle !== undefined) return readReport;
  if (name === 'shards') return 'merge the results of all shards';
  if (name === 'campaign') return resume;
  if (name === 'trials') return `${fuzzLonger}, or lower --min-trials`;
  return fuzzLonger;
}
