// The advice for Raft messages that were not understood. It is shown apart from the verdict, whose sentences are wrapped and shortened.

import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { singleLine } from '../../text/safe-text.ts';

/** Empty unless an adapter declares Raft, and some decoded message was not understood. The lines are safe to print. */
export function raftAdviceLines({ plan, raftEvidence }: TestRun): readonly string[] {
  if (!plan.declaresRaft || plan.isKnownRaft || raftEvidence === undefined) return [];
  const { shapes, cases } = raftEvidence.hint;
  if (cases.length === 0) return [];
  return [
    'Messages that were not understood:',
    ...shapes.map((shape) => `  - ${shape}`),
    'Add these cases to the adapter, and fill in each … (see docs/raft.md#messages-with-other-names).',
    "Return {} for a message that is not Raft's.",
    '  raftMessage(m, label) {',
    ...cases.map((each) => `    ${each}`),
    '  },',
  ].map(singleLine);
}

/** For a terminal, after a blank line. A violation is not followed by advice on something else. */
export function raftAdviceParagraph(run: TestRun): readonly string[] {
  const lines = run.verdict.conclusion === 'violation' ? [] : raftAdviceLines(run);
  return lines.length === 0 ? [] : ['', ...lines];
}
