// The forms in which `keep` can save one finding.

import { findingText, type KeptFinding } from '../../plan/faults/saved-finding.ts';
import type { SavedTrial } from '../fuzz/corpus.ts';

/** The members of a finding that say how it is tried. */
export type Tries = Pick<KeptFinding, 'tries' | 'reproduced'> & Partial<Pick<KeptFinding, 'seed'>>;

export interface FindingForm {
  /** Names the directories of its runs. */
  readonly name: string;
  readonly extension: string;
  /** It is made from the run's steps, and may wait for something that a run does not bring about. */
  readonly isDerived?: true;
  /** Its file, if that is at `path`. */
  readonly fileText: (tries: Tries, path: string) => string;
}

/** The faults at their recorded times, with the workload running. */
export function scheduleForm(finding: KeptFinding): FindingForm {
  return { name: 'schedule', extension: '.json', fileText: (tries) => findingText({ ...finding, ...tries }) };
}

/** A trial of the built-in register replays exactly, so it has one try. */
export function trialForm(trial: SavedTrial): FindingForm {
  return { name: 'trial', extension: '.json', fileText: () => `${JSON.stringify(trial, undefined, 2)}\n` };
}
