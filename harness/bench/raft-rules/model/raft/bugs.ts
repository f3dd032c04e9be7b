// The bugs that can be injected into the model.

import type { RaftRuleName } from '../../../../../checkers/raft/rule-names.ts';
import type { Habit } from './habits.ts';

interface BugTraits {
  /** Finding the bug means reporting one of these. Its consequences may break other rules too. */
  readonly rules: readonly RaftRuleName[];
  /** Without these habits, the bug rarely or never takes effect. */
  readonly needs?: readonly Habit[];
}

const catalogue = {
  'vote-not-saved': { rules: ['two-votes'] },
  'term-not-saved': { rules: ['term-lost'] },
  'leader-term-not-saved': { rules: ['term-lost'] },
  'term-from-snapshot': { rules: ['term-decreased'] },
  'follows-old-leader': { rules: ['term-decreased'] },
  'entries-not-saved': { rules: ['entries-forgotten'] },
  'tail-lost': { rules: ['entries-forgotten'] },
  'always-truncates': { rules: ['entries-forgotten'] },
  'votes-by-length': { rules: ['vote-for-older-log'] },
  'stale-vote-counted': { rules: ['leader-without-majority'] },
  'pre-vote-counted': { rules: ['leader-without-majority'], needs: ['pre-votes'] },
  'refusal-counted': { rules: ['two-leaders'] },
  'leader-drops-tail': { rules: ['committed-entry-lost'] },
  'commits-alone': { rules: ['commit-without-majority'] },
  'commits-old-term': { rules: ['old-term-committed'], needs: ['no-initial-entry'] },
  'skips-consistency-check': { rules: ['unmatched-append'] },
  'acks-whole-log': { rules: ['commit-without-majority', 'unmatched-append'], needs: ['no-initial-entry'] },
  'commits-unmatched': { rules: ['unmatched-commit'] },
  'reuses-index': { rules: ['diverged'] },
} as const satisfies Readonly<Record<string, BugTraits>>;

/** They show whether the checker knows the members. The last two take effect only with more than three voters. */
const ofMajorities = {
  'own-vote-elects': { rules: ['leader-without-majority'] },
  'two-votes-elect': { rules: ['leader-without-majority'] },
  'two-copies-commit': { rules: ['commit-without-majority'] },
} as const satisfies Readonly<Record<string, BugTraits>>;

export type Bug = keyof typeof catalogue | keyof typeof ofMajorities;

export const bugs: Readonly<Record<Bug, BugTraits>> = { ...catalogue, ...ofMajorities };

/** Those that a seed may draw. */
export const bugNames = Object.keys(catalogue) as readonly Bug[];
