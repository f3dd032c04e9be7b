// What a gate reports, in every format: what it means for the release, its guarantees, its failures, and all of its tests.

import {
  type Block,
  command,
  type Document,
  type DocumentCase,
  type Entry,
  inFiles,
  listOf,
  paragraph,
  reportOf,
} from '../../../../reports/document/document.ts';
import type { Look } from '../../../../reports/html/icons.ts';
import { excusedLine, listedEvents } from '../../../../reports/model/excused-events.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { defined } from '../../../core/defined.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { verdictSentence } from '../../../run/verdict/verdict-sentence.ts';
import { campaignKind } from '../../fuzz/campaign-directory.ts';
import { fuzzOptionsFromFlags } from '../../fuzz/fuzz-options.ts';
import { mutantClause } from '../../fuzz/reports/breakage.ts';
import { campaignParts, excusedSection, logOf } from '../../fuzz/reports/campaign-document.ts';
import { acceptLabel } from '../../fuzz/reports/finding-entries.ts';
import type { FindingPictures } from '../../fuzz/reports/finding-pictures.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { blockedClause, withBlockedReason } from '../blocked-text.ts';
import { type GateVerdict, imagesOf, stateNames, testsNotValid } from '../conclude-gate.ts';
import type { Gate } from '../gate.ts';
import type { TestOutcome, TestState } from '../test-outcome.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline } from './gate-headline.ts';
import { guaranteesOf } from './guarantees.ts';
import { commandOf, explanationOf, mutantOf, testGroups, testName } from './test-groups.ts';

const looks: Readonly<Record<TestState, Omit<Look, 'word'>>> = {
  valid: { mark: 'tick', tone: 'good' },
  violation: { mark: 'cross', tone: 'bad' },
  'missed-limit': { mark: 'cross', tone: 'bad' },
  expected: { mark: 'tick', tone: 'plain' },
  unknown: { mark: 'question', tone: 'info' },
  'harness-failure': { mark: 'warning', tone: 'info' },
  interrupted: { mark: 'stop', tone: 'info' },
  'not-run': { mark: 'dash', tone: 'plain' },
};

export function gateDocument(verdict: GateVerdict, directory: string, pictures?: FindingPictures): Document {
  const { gate, conclusion, reason, part, tests, campaign, isRepetition } = verdict;
  const headline = gateHeadline(verdict);
  const isDecided = conclusion === 'valid' || conclusion === 'violation';
  const fuzzed = campaign && campaignParts(campaign, { directory, prefix: `${campaignKind}/`, pictures });
  const entries = (isExpected: boolean): readonly Entry[] =>
    testsNotValid(tests).flatMap((test) =>
      (test.state === 'expected') === isExpected ? testEntry(test, directory) : [],
    );
  const guarantees = guaranteesOf(verdict);
  return {
    directory,
    origin: [isRepetition ? 'repeated test' : 'gate', momentOfDay(gate.startedAt), part ?? []]
      .flat()
      .join(' · '),
    conclusion,
    headline,
    reason,
    // Without a verdict, the headline says less than the reason.
    sentence: isDecided ? verdictSentence(conclusion, headline).sentence : verdict.sentence,
    part,
    remarks: [
      ...gateAdvice(verdict).map((line) => ['To get a verdict', line] as const),
      ...[...verdict.notes, ...(fuzzed?.notes ?? [])].map((note) => ['Note', note] as const),
    ],
    lead: leadOf(verdict),
    sections: [
      {
        id: 'guarantees',
        title: 'Guarantees',
        blocks: guarantees.length === 0 ? [] : [{ kind: 'statuses', caption: 'Guarantee', rows: guarantees }],
      },
      { id: 'failures', title: 'Failures', blocks: entries(false) },
      { id: 'findings', title: 'Found by fuzzing', blocks: fuzzed?.findings ?? [] },
      excusedSection(verdict.excused),
      { id: 'expected', title: 'Expected violations', blocks: [...entries(true), ...(fuzzed?.known ?? [])] },
      { id: 'no-verdict', title: 'Trials without a verdict', blocks: fuzzed?.withoutVerdict ?? [] },
      {
        id: 'fuzzing',
        title: 'Fuzz campaign',
        blocks: fuzzed ? [fuzzed.facts, ...fuzzed.scope, ...reportOf(campaignKind, inFiles)] : [],
      },
      { id: 'tests', title: isRepetition ? 'All runs' : 'All tests', blocks: testTable(tests) },
    ],
    cases: [
      ...tests.map((test) => caseOf(test, gate, directory)),
      ...(fuzzed?.cases ?? missingCampaign(gate)),
    ],
  };
}

function leadOf({ gate, tests, campaign, findings, isRepetition }: GateVerdict): readonly Block[] {
  const attempts = Object.values(gate.results).flatMap((result) => result.attempts);
  const retries = tests.reduce((sum, each) => sum + each.retries, 0);
  const images = imagesOf(tests, campaign).flatMap((code) => [' ', { code }]);
  const facts = defined({
    [isRepetition ? 'Runs' : 'Tests']: tests.length === 0 && campaign ? undefined : tests.length,
    'Fuzz trials': campaign?.trials,
    'Total run time': durationText(
      attempts.reduce((sum, { ms }) => sum + ms, campaign?.elapsedMs ?? 0) * 1e6,
    ),
    'Retries after harness failures': retries || undefined,
  });
  return [
    ...findings.map((line) => paragraph([line])),
    { kind: 'facts', facts: Object.entries(facts).map(([name, value]) => [name, String(value)]), ...inFiles },
    ...(images.length === 0 ? [] : [paragraph(['Tested images:', ...images], inFiles)]),
  ];
}

function testTable(tests: readonly TestOutcome[]): readonly Block[] {
  const rows = testGroups(tests).map(({ texts, tests: group }) => [
    ...texts,
    group.map(({ testCase: { seed }, state, attempt }) => {
      const label = `seed ${seed}: ${stateNames[state]}`;
      const word = state === 'valid' ? `seed ${seed}` : label;
      return { badge: { ...looks[state], word }, label, run: attempt?.folder };
    }),
  ]);
  const columns = ['Test', 'Environment', 'Faults', 'Result', 'Runs'];
  return rows.length === 0 ? [] : [{ kind: 'table', caption: 'Runs by combination', columns, rows }];
}

function testEntry(test: TestOutcome, directory: string): Entry {
  const { testCase, state, attempt } = test;
  const { violations = [], folder, log } = attempt ?? {};
  const lines = explanationOf(test);
  const others = violations.filter(({ sentence }) => !attempt?.sentence.includes(sentence));
  return {
    kind: 'entry',
    title: testName(testCase) + mutantClause(mutantOf(testCase)),
    look: { ...looks[state], word: stateNames[state] },
    blocks: [
      // The run of a test that missed a threshold is valid, so its own sentence would mislead.
      ...lines.slice(state === 'missed-limit' ? 1 : 0).map((line) => paragraph(line)),
      ...listOf(
        others.map(({ key, sentence }) => `${key === undefined ? '' : `key ${key}: `}${sentence}`),
        inFiles,
      ),
      ...logOf(log),
      ...reportOf(folder),
      ...(state === 'violation' && folder !== undefined
        ? [command('Cause', shellWords(['faultline', 'why', `${directory}/${folder}`]))]
        : []),
      command('Repeat', commandOf(testCase)),
      ...entryLines(test.entries).map((line) => command(acceptLabel, line)),
    ],
  };
}

const resultKinds: Partial<Record<TestState, 'failure' | 'skipped'>> = {
  violation: 'failure',
  'missed-limit': 'failure',
  expected: 'skipped',
};

function caseOf(test: TestOutcome, gate: Gate, directory: string): DocumentCase {
  const { testCase, state, attempt, note } = test;
  const attempts = gate.results[testCase.name]?.attempts ?? [];
  const message = state === 'violation' ? attempt?.sentence : (note ?? attempt?.sentence);
  const result =
    message === undefined ? notRun(gate) : { kind: resultKinds[state] ?? ('error' as const), message };
  return {
    ...testCase,
    startedAt: gate.startedAt,
    ms: attempts.reduce((sum, { ms }) => sum + ms, 0),
    result: state === 'valid' ? undefined : result,
    properties: defined({
      sentence: attempt?.sentence,
      command: commandOf(testCase),
      report: attempt?.folder && `${attempt.folder}/report.html`,
      image: attempt?.image,
    }),
    blocks: [
      ...(attempt === undefined ? [] : testEntry(test, directory).blocks),
      ...listOf(attempts.flatMap(({ excused = [] }) => listedEvents(excused).map(excusedLine))),
    ],
  };
}

function notRun({ blockedBy, ended }: Pick<Gate, 'blockedBy' | 'ended'>): DocumentCase['result'] {
  if (blockedBy !== undefined)
    return { kind: 'error', message: `not run: ${withBlockedReason(blockedClause, blockedBy)}` };
  return ended === 'budget' || ended === 'failure'
    ? { kind: 'skipped', message: 'skipped: the gate ended before this test' }
    : { kind: 'error', message: 'not run' };
}

function missingCampaign({ fuzz, startedAt, blockedBy }: Gate): readonly DocumentCase[] {
  if (fuzz === undefined) return [];
  const { workload = 'all', system = 'register', environment = 'sim' } = fuzzOptionsFromFlags(fuzz);
  const identity = { test: 'fuzz', workload, system, environment, faults: [], seed: 0 };
  return [
    { ...identity, startedAt, ms: 0, result: notRun(defined({ blockedBy })), properties: {}, blocks: [] },
  ];
}
