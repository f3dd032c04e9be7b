// Recognizes a store that a check cannot read. No seed, fault or cluster size changes that, so more trials would not help.

import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import { isSample, type StatusLine } from '../../../facts/status-lines.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { invariants, raftCheck } from '../../../verdict/names.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import { missingVerdict } from '../trial-checklist.ts';
import type { TrialLine } from '../trial-line.ts';
import { drawTest } from './draw-test.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { laterTests } from './opening/opening-tests.ts';

/** The cause and its remedy, if the store served its clients through a whole run, and a check still lacked its input. */
export function whyUnreadable(
  { result, verdict }: Pick<TestRun, 'result' | 'verdict'>,
  statusLines: readonly StatusLine[] = [],
): string | undefined {
  const ofService = verdict.checklist.filter(({ kind }) => kind === 'run' || kind === 'call');
  if (ofService.some(({ status }) => status !== 'met')) return undefined;
  const { [raftCheck]: raft, [invariants]: status } = result.parts ?? {};
  if (raft?.validity === 'unknown' && lacksMessages(raft.details as RaftReading | undefined))
    return raft.summary;
  const lacksSamples = statusLines.length > 0 && !statusLines.some(isSample);
  return status?.validity === 'unknown' && lacksSamples ? status.summary : undefined;
}

type RaftReading = Pick<RaftFindings, 'unreadKinds'>;

/** Every write needs an append and its acknowledgment. Votes may be missing only because the run had no election. */
function lacksMessages(reading: RaftReading | undefined): boolean {
  return reading?.unreadKinds.some(({ kind }) => kind === 'append' || kind === 'acknowledgment') ?? true;
}

export class UnreadableTrials {
  readonly #settings = new Set<string>();
  #count = 0;
  #hasVerdict = false;

  add(line: TrialLine, isUnreadable: boolean): void {
    if (isUnreadable) {
      this.#count++;
      for (const setting of line.settings ?? []) this.#settings.add(setting);
    } else this.#hasVerdict ||= missingVerdict(line) === undefined;
  }

  /** Another value of a setting may choose another protocol, and so may another version. */
  isInEveryTrial(search: OpeningSearch, seeds: SeedRange): boolean {
    if (this.#count === 0 || this.#hasVerdict || search.faults.includes('upgrade')) return false;
    return plannedSettings(search, seeds).every((setting) => this.#settings.has(setting));
  }
}

type SeedRange = Pick<FuzzPlan, 'firstSeed' | 'lastSeed'>;

/** More seeds than this are taken to draw every value. */
const maxDrawnSeeds = 20;

/** The values that the campaign's trials use, such as `sync=false`. */
function plannedSettings(search: OpeningSearch, { firstSeed, lastSeed }: SeedRange): readonly string[] {
  const length = lastSeed - firstSeed + 1;
  if (length > maxDrawnSeeds)
    return Object.entries(search.settings ?? {}).flatMap(([name, values]) =>
      values.map((value) => `${name}=${value}`),
    );
  const opening = laterTests(search).map(({ config }) => config);
  const drawn = Array.from({ length }, (_, i) => drawTest(search, firstSeed + i));
  return [...opening, ...drawn].flatMap(({ settings }) => settings?.split(',') ?? []);
}
