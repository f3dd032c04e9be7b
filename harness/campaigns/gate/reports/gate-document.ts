// What a gate reports, in every format: what it means for the release, its guarantees, its failures, and all of its tests.

import { extentText, hasRuns } from '../../../../checkers/coverage/extent.ts';
import type { Block, Blocks, Document, DocumentCase } from '../../../../reports/document/document.ts';
import { inFiles } from '../../../../reports/document/document.ts';
import { excusedEvents } from '../../../../reports/document/excused-events.ts';
import { conclusionLooks, type Look } from '../../../../reports/html/icons.ts';
import { statusLooks } from '../../../../reports/html/status-list.ts';
import { eventLines } from '../../../../reports/model/excused-events.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { defined } from '../../../core/defined.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { isSystemFile } from '../../../plan/user-files/system-file.ts';
import { verdictSentence } from '../../../run/verdict/verdict-sentence.ts';
import { campaignKind } from '../../fuzz/campaign-directory.ts';
import { fuzzOptionsFromFlags } from '../../fuzz/fuzz-options.ts';
import { mutantClause } from '../../fuzz/reports/breakage.ts';
import { campaignDocument, factsOf } from '../../fuzz/reports/campaign-document.ts';
import { faultCountBlocks, faultsSection } from '../../fuzz/reports/fault-counts.ts';
import { acceptCommand } from '../../fuzz/reports/finding-entries.ts';
import type { RunDetails } from '../../fuzz/reports/finding-pictures.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { causeBlocks } from '../../runner/found-causes.ts';
import { blockedClause, withBlockedReason } from '../blocked-text.ts';
import { type GateVerdict, imagesOf, stateNames, testsNotValid } from '../conclude-gate.ts';
import type { Gate } from '../gate.ts';
import type { TestOutcome, TestState } from '../test-outcome.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline } from './gate-headline.ts';
import { guaranteesOf } from './guarantees.ts';
import { commandOf, explanationOf, mutantOf, testGroups, testName } from './test-groups.ts';

const looks: Readonly<Record<TestState, Omit<Look, 'word'>>> = {
  ...conclusionLooks,
  'missed-limit': statusLooks['not met'],
  expected: statusLooks.accepted,
  'not-run': statusLooks['not checked'],
};

export function gateDocument(verdict: GateVerdict, directory: string, details: RunDetails = {}): Document {
  const { gate, conclusion, reason, part, tests, campaign } = verdict;
  const headline = gateHeadline(verdict);
  const isDecided = conclusion === 'valid' || conclusion === 'violation';
  const fuzzed = campaign && campaignDocument(campaign, directory, details, `${campaignKind}/`);
  const ofCampaign = (id: string): Blocks => fuzzed?.sections.find((each) => each.id === id)?.blocks ?? [];
  const entries = (isExpected: boolean): Blocks =>
    testsNotValid(tests).map(
      (test) => (test.state === 'expected') === isExpected && entryOf(test, directory, details),
    );
  const rows = guaranteesOf(verdict);
  // What the tests had to cover matters for the verdict only if they did not.
  const covered = rows.filter(({ isCoverage, status }) => isCoverage && status === 'met');
  const guarantees = rows.filter((row) => !covered.includes(row));
  const link = fuzzed && ({ kind: 'report', run: campaignKind, ...inFiles } as const);
  const cases = [...tests.map((test) => caseOf(test, gate, directory)), ...(fuzzed?.cases ?? unfuzzed(gate))];
  const commit = commitText(gate);
  return {
    directory,
    origin: `${gate.isRepetition ? 'repeated test' : 'gate'} · ${momentOfDay(gate.startedAt)}${part ? ` · ${part}` : ''}`,
    conclusion,
    headline,
    reason,
    // Without a verdict, the headline says less than the reason.
    sentence: isDecided ? verdictSentence(conclusion, headline).sentence : verdict.sentence,
    part,
    remarks: [
      ...gateAdvice(verdict).map((line) => `To get a verdict: ${line}`),
      // The tests and the campaign have the same warnings about an adapter.
      ...new Set([...verdict.notes.map((note) => `Note: ${note}`), ...(fuzzed?.remarks ?? [])]),
    ],
    lead: leadOf(verdict),
    sections: [
      {
        id: 'guarantees',
        title: 'Guarantees',
        blocks: [{ kind: 'statuses', subject: 'Guarantee', rows: guarantees }],
      },
      { id: 'failures', title: 'Failures', blocks: entries(false) },
      { id: 'findings', title: 'Found by fuzzing', blocks: ofCampaign('findings') },
      { ...faultsSection, blocks: verdict.bySystem.flatMap(faultCountBlocks) },
      excusedEvents(verdict.excused),
      { id: 'expected', title: 'Expected violations', blocks: [...entries(true), ...ofCampaign('known')] },
      { id: 'no-verdict', title: 'Trials without a verdict', blocks: ofCampaign('no-verdict') },
      {
        id: 'fuzzing',
        title: 'Fuzz campaign',
        blocks: [campaign && factsOf(campaign), ...ofCampaign('exercised'), link],
      },
      { id: 'tests', title: gate.isRepetition ? 'All runs' : 'All tests', blocks: [testTable(tests)] },
      {
        id: 'coverage',
        title: 'What was tested',
        blocks: [{ kind: 'statuses', subject: 'Item', rows: covered, ...inFiles }],
        isFolded: true,
      },
    ],
    cases: cases.map((each) => ({ ...each, properties: { ...each.properties, ...defined({ commit }) } })),
    leftOut: guarantees.filter(({ status }) => status === 'not checked'),
  };
}

function commitText({ commits }: Gate): string | undefined {
  return commits?.join(', ');
}

function leadOf({ gate, tests, campaign, findings, conclusion, extent }: GateVerdict): Blocks {
  const attempts = Object.values(gate.results).flatMap((result) => result.attempts);
  const totalMs = attempts.reduce((sum, { ms }) => sum + ms, campaign?.elapsedMs ?? 0);
  const images = imagesOf(tests, campaign).flatMap((code) => [' ', { code }]);
  const retries = tests.reduce((sum, each) => sum + each.retries, 0);
  const facts = {
    ...((tests.length > 0 || !campaign) && { [gate.isRepetition ? 'Runs' : 'Tests']: tests.length }),
    ...(campaign && { 'Fuzz trials': campaign.trials }),
    'Total run time': durationText(totalMs * 1e6),
    ...(retries > 0 && { 'Retries after harness failures': retries }),
    ...defined({ Commit: commitText(gate) }),
  };
  return [
    ...findings.map((line): Block => ({ kind: 'paragraph', text: [line] })),
    // The headline of a valid gate has it.
    conclusion !== 'valid' && hasRuns(extent) && `Tested: ${extentText(extent)}`,
    { kind: 'facts', facts, ...inFiles },
    images.length > 0 && { kind: 'paragraph', text: ['Tested images:', ...images], ...inFiles },
  ];
}

function testTable(tests: readonly TestOutcome[]): Block {
  const badgeOf = ({ testCase: { seed }, state, attempt }: TestOutcome) => {
    const text = `seed ${seed}: ${stateNames[state]}`;
    return {
      badge: { ...looks[state], word: state === 'valid' ? `seed ${seed}` : text },
      text,
      run: attempt?.folder,
    };
  };
  const rows = testGroups(tests).map((group) => [...group.texts, group.tests.map(badgeOf)]);
  const columns = ['Test', 'Environment', 'Faults', 'Result', 'Runs'];
  return { kind: 'table', caption: 'Runs by combination', columns, rows };
}

function entryOf(test: TestOutcome, directory: string, { causes }: RunDetails = {}) {
  const { testCase, state, attempt } = test;
  const { violations = [], folder, log } = attempt ?? {};
  const rows = violations
    .filter(({ sentence }) => !attempt?.sentence.includes(sentence))
    .map(({ key, sentence }) =>
      key === undefined || sentence.includes(' on key ') ? sentence : `key ${key}: ${sentence}`,
    );
  const why = shellWords(['faultline', 'why', `${directory}/${folder}`]);
  // On another machine, a run's adapter is loaded only if the command names it.
  const [, adapter] = testCase.words.flatMap((word, i, words) =>
    word === '--system' ? words.slice(i, i + 2) : [],
  );
  const portable = isSystemFile(adapter) ? `${why} ${shellWords(['--system', adapter])}` : why;
  const blocks: Blocks = [
    // The run of a test that missed a threshold is valid, so its own sentence would mislead.
    ...explanationOf(test).slice(state === 'missed-limit' ? 1 : 0),
    ...(folder === undefined ? [] : causeBlocks(causes, folder)),
    { kind: 'list', rows, ...inFiles },
    log && { kind: 'log', ...log },
    folder && { kind: 'report', run: folder },
    folder && state === 'violation' && { kind: 'command', label: 'Cause', text: why, portable },
    { kind: 'command', label: 'Repeat', text: commandOf(testCase) },
    ...entryLines(test.entries).map((text) => ({ ...acceptCommand, text })),
  ];
  const title = testName(testCase) + mutantClause(mutantOf(testCase));
  return { kind: 'entry', title, look: { ...looks[state], word: stateNames[state] }, blocks } as const;
}

function caseOf(test: TestOutcome, gate: Gate, directory: string): DocumentCase {
  const { testCase, state, attempt, note } = test;
  const { sentence, folder, image } = attempt ?? {};
  const attempts = gate.results[testCase.name]?.attempts ?? [];
  const kind = state === 'expected' ? 'skipped' : looks[state].tone === 'bad' ? 'failure' : 'error';
  const message = state === 'violation' ? sentence : (note ?? sentence);
  const rows = attempts.flatMap(({ excused = [] }) => eventLines(excused));
  const report = folder && `${folder}/report.html`;
  return {
    ...testCase,
    startedAt: gate.startedAt,
    ms: attempts.reduce((sum, { ms }) => sum + ms, 0),
    ...(state !== 'valid' && { result: message === undefined ? notRun(gate) : { kind, message } }),
    properties: defined({ sentence, command: commandOf(testCase), report, image }),
    blocks: attempt === undefined ? [] : [...entryOf(test, directory).blocks, { kind: 'list', rows }],
  };
}

function notRun({ blockedBy, ended }: Pick<Gate, 'blockedBy' | 'ended'>): DocumentCase['result'] {
  if (blockedBy === undefined && (ended === 'budget' || ended === 'failure'))
    return { kind: 'skipped', message: 'skipped: the gate ended before this test' };
  return {
    kind: 'error',
    message: `not run${blockedBy ? `: ${withBlockedReason(blockedClause, blockedBy)}` : ''}`,
  };
}

/** The test case of a campaign that did not run. */
function unfuzzed({ fuzz, startedAt, blockedBy }: Gate): readonly DocumentCase[] {
  if (fuzz === undefined) return [];
  const { workload = 'all', system = 'register', environment = 'sim' } = fuzzOptionsFromFlags(fuzz);
  const identity = { test: 'fuzz', workload, system, environment, faults: [], seed: 0 };
  return [{ ...identity, startedAt, ms: 0, result: notRun(defined({ blockedBy })), properties: {} }];
}
