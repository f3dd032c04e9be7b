// The list of a gate: a row for each test, for each saved finding and for the campaign, with its failures.

import { plural } from '../../../../checkers/plural.ts';
import { durationText } from '../../../../checkers/time-text.ts';
import { quotes } from '../../../../checkers/wording.ts';
import { type Blocks, inFiles, inLogsAndFiles, type TestRow } from '../../../../reports/document/document.ts';
import { conclusionLooks, type Look } from '../../../../reports/html/icons.ts';
import { statusLooks } from '../../../../reports/html/status-list.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { nanosPerSecond } from '../../../core/time/clock.ts';
import { isSystemFile } from '../../../plan/user-files/system-file.ts';
import type { Campaign } from '../../fuzz/campaign.ts';
import { campaignKind } from '../../fuzz/campaign-directory.ts';
import { mutantClause } from '../../fuzz/reports/breakage.ts';
import { exercisedNames } from '../../fuzz/reports/campaign-facts.ts';
import { acceptCommand } from '../../fuzz/reports/finding-entries.ts';
import { pictureOf, type RunDetails } from '../../fuzz/reports/finding-pictures.ts';
import { signatureOf } from '../../runner/attempt.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { causeBlocks } from '../../runner/found-causes.ts';
import { decidingRun, stateNames } from '../conclude-gate.ts';
import { findingNote } from '../findings/finding-note.ts';
import { rowIdOf } from '../listed-tests.ts';
import { newViolationOf, type TestOutcome, type TestState } from '../test-outcome.ts';
import { commandOf, faultsOf, mutantOf, notesOn, testName, titleOf } from './test-names.ts';

export const looks: Readonly<Record<TestState, Omit<Look, 'word'>>> = {
  ...conclusionLooks,
  'missed-limit': statusLooks['not met'],
  expected: statusLooks.accepted,
  'not-run': statusLooks['not checked'],
};

interface Place extends RunDetails {
  readonly directory: string;
  readonly today: string;
}

export function testRows(tests: readonly TestOutcome[], place: Place): readonly TestRow[] {
  return [...Map.groupBy(tests, ({ testCase }) => rowIdOf(testCase))].map(([id, group]) => {
    const ran = group.filter(({ state }) => state !== 'not-run');
    const worst = decidingRun(group);
    const { testCase, state, attempt } = worst;
    const { finding, environment, seed } = testCase;
    const ms = ran.reduce((sum, test) => sum + (test.attempt?.ms ?? 0), 0);
    const hasFailed = !['valid', 'expected', 'not-run'].includes(state);
    const accepted = state === 'expected' ? worst.note : undefined;
    return {
      id,
      look: { ...looks[state], word: stateNames[state] },
      name: finding === undefined ? `${titleOf(testCase)}, seed ${seed}` : `${finding.name} (saved)`,
      scope: `${environment}: ${faultsOf(testCase)}`,
      time: ran.length === 0 ? undefined : timeText(ms),
      ...(finding === undefined ? { note: accepted } : findingNote(group, place.today)),
      run: attempt?.folder,
      failures: hasFailed ? [{ ...testEntry(worst, place), repeatsRow: true }] : [],
    };
  });
}

export function campaignRow(campaign: Campaign, failures: Blocks): TestRow {
  const { plan, verdict, trials, elapsedMs } = campaign;
  const { conclusion, checklist } = verdict;
  const workloads = exercisedNames(campaign, 'workloads').join(', ');
  const elections = checklist.find(({ kind, name }) => kind === 'rule' && name === 'leader-without-majority')
    ?.evidence?.count;
  return {
    id: campaignKind,
    isCampaign: true,
    look: { ...looks[conclusion], word: stateNames[conclusion] },
    name: `fuzzing${workloads && `: ${workloads}`}${plan.system === 'register' ? '' : ` on ${plan.system}`}`,
    scope: `${plan.environment}: ${plural(trials, 'trial')}${elections ? `, ${plural(elections, 'election')}` : ''}`,
    time: timeText(elapsedMs),
    run: campaignKind,
    failures,
  };
}

function timeText(ms: number): string {
  return durationText(Math.ceil(ms / 1_000) * nanosPerSecond);
}

export function testEntry(test: TestOutcome, place: Place) {
  const { directory, causes } = place;
  const violation = newViolationOf(test);
  const { testCase, state, attempt } = test;
  const { violations = [], folder, log } = attempt ?? {};
  // The run's own sentence is about its first violation, which may be accepted.
  const sentence = violation && violation !== violations[0] ? violation.sentence : attempt && attempt.reason;
  const rows = violations
    .filter((each) => !quotes(sentence ?? '', each.sentence))
    .map(({ key, sentence }) =>
      key === undefined || quotes(sentence, `key ${key}`) ? sentence : `key ${key}: ${sentence}`,
    );
  const why = shellWords(['faultline', 'why', `${directory}/${folder}`]);
  // On another machine, a run's adapter is loaded only if the command names it.
  const [, adapter] = testCase.words.flatMap((word, i, words) =>
    word === '--system' ? words.slice(i, i + 2) : [],
  );
  const portable = isSystemFile(adapter) ? `${why} ${shellWords(['--system', adapter])}` : why;
  const blocks: Blocks = [
    // The run of a test that missed a threshold is valid, so its own sentence would mislead.
    state !== 'missed-limit' && sentence,
    ...notesOn(test),
    ...(folder === undefined ? [] : causeBlocks(causes, folder)),
    folder && violation && { kind: 'picture', draw: () => pictureOf(place, folder, signatureOf(violation)) },
    rows.length > 0 && {
      kind: 'details',
      summary: 'More violations',
      blocks: [{ kind: 'list', rows }],
      ...inFiles,
    },
    log && { kind: 'log', ...log },
    folder && { kind: 'report', run: folder, ...(state === 'violation' && inLogsAndFiles) },
    folder &&
      state === 'violation' && { kind: 'command', label: 'Cause', text: why, portable, ...inLogsAndFiles },
    { kind: 'command', label: 'Repeat', text: commandOf(testCase), ...inLogsAndFiles },
    ...entryLines(test.entries).map((text) => ({ ...acceptCommand, text, ...inLogsAndFiles })),
  ];
  const title = testName(testCase) + mutantClause(mutantOf(testCase));
  return { kind: 'entry', title, look: { ...looks[state], word: stateNames[state] }, blocks } as const;
}
