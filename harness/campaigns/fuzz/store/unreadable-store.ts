// Recognizes a store that a check cannot read. No seed, fault or cluster size changes that, so more trials would not help.

import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import { isSample, type StatusLine } from '../../../facts/status-lines.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import { invariants, raftCheck } from '../../../verdict/names.ts';
import { missingVerdict } from '../trial-checklist.ts';
import type { TrialLine } from '../trial-line.ts';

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
  #hasUnreadable = false;
  #hasVerdict = false;

  add(line: TrialLine, isUnreadable: boolean): void {
    this.#hasUnreadable ||= isUnreadable;
    this.#hasVerdict ||= missingVerdict(line) === undefined;
  }

  /** A trial with another setting would not make up for it. */
  get isHopeless(): boolean {
    return this.#hasUnreadable && !this.#hasVerdict;
  }
}
