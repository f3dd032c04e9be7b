// Annotations for a GitHub Actions job. GitHub shows at most ten errors and ten warnings per step, so the last one of each
// level reports the overflow.

import { omissionsByReason } from '../../../../reports/model/verdict/unchecked-items.ts';
import { safeText, shortened } from '../../../../reports/text/safe-text.ts';
import { newFindings } from '../../fuzz/campaign.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import type { TestOutcome } from '../test-outcome.ts';
import { notesOn, testName } from './test-names.ts';

const maxAnnotations = 10;

type Level = 'error' | 'warning' | 'notice';

/** The verdict of a gate, or of a campaign alone. */
export type AnnotatedVerdict = Pick<GateVerdict, 'conclusion' | 'sentence'> & Partial<GateVerdict>;

/** Lines for the output of the step. */
export function annotations(verdict: AnnotatedVerdict): readonly string[] {
  const { tests = [], notes = [], campaign, conclusion, sentence } = verdict;
  const { omissions = campaign?.omissions ?? [] } = verdict;
  const part = verdict.part ?? campaign?.plan.shard;
  const found = (campaign === undefined ? [] : newFindings(campaign)).map(({ signature, shortest }) =>
    annotation('error', `${shortened(signature, 200)}, seed ${shortest.seed}`, shortest.sentence),
  );
  const about = (level: Level, ...states: readonly TestOutcome['state'][]): readonly string[] =>
    tests
      .filter(({ state }) => states.includes(state))
      .map((each) => annotation(level, testName(each.testCase), explanationOf(each)));
  const lines = [
    ...limited('error', [...about('error', 'violation', 'missed-limit'), ...found]),
    ...limited('warning', [
      ...omissionsByReason(omissions.filter(({ isOfMachine }) => isOfMachine)).map(({ what, why }) =>
        annotation('warning', `Not tested: ${what}`, why),
      ),
      ...about('warning', 'unknown', 'harness-failure'),
      ...notes.map((note) => annotation('warning', 'Faultline', note)),
    ]),
  ];
  if (conclusion !== 'valid') return lines.length > 0 ? lines : [annotation('error', 'Faultline', sentence)];
  // A shard's job may be green, but it should not look as if the whole gate had passed.
  return part === undefined ? lines : [...lines, annotation('notice', 'Faultline', sentence)];
}

function explanationOf(test: TestOutcome): string {
  const { sentence = test.state, advice } = test.attempt ?? {};
  return [sentence, ...notesOn(test), ...(advice === undefined ? [] : [`To get a verdict: ${advice}`])].join(
    '\n',
  );
}

function limited(level: Level, lines: readonly string[]): readonly string[] {
  if (lines.length <= maxAnnotations) return lines;
  const left = lines.length - maxAnnotations + 1;
  return [
    ...lines.slice(0, maxAnnotations - 1),
    annotation(level, 'Faultline', `${left} more are in the report`),
  ];
}

function annotation(level: Level, title: string, text: string): string {
  const data = escaped(safeText(shortened(text, 2_000)));
  return `::${level} title=${escaped(safeText(title)).replaceAll(':', '%3A').replaceAll(',', '%2C')}::${data}`;
}

function escaped(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}
