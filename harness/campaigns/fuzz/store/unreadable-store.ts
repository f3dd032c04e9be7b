// Recognizes a store that a check cannot read. No seed, fault or cluster size changes that, so more trials would not help.

import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import { invariants } from '../../../run/status/invariant-checker.ts';
import { isSample, type StatusLine } from '../../../run/status/status-file.ts';
import { raftCheck } from '../../../run/verdict/signatures.ts';
import { missingVerdict } from '../trial-checklist.ts';
import type { TrialLine } from '../trial-line.ts';
import type { StoreSearch } from './search-space.ts';

/** The cause and its remedy, if the store served its clients through a whole run, and a check still lacked its input. */
export function whyUnreadable(
  { result, verdict }: Pick<TestRun, 'result' | 'verdict'>,
  statusLines: readonly StatusLine[] = [],
): string | undefined {
  const ofService = (verdict.checklist ?? []).filter(({ kind }) => kind === 'run' || kind === 'call');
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
  isInEveryTrial({ settings = {}, faults }: Pick<StoreSearch, 'settings' | 'faults'>): boolean {
    if (this.#count === 0 || this.#hasVerdict || faults.includes('upgrade')) return false;
    return Object.entries(settings).every(([name, values]) =>
      values.every((value) => this.#settings.has(`${name}=${value}`)),
    );
  }
}
