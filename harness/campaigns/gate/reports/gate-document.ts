// What a gate reports, in every format: what it means for the release, its tests, its warnings and its details.

import { extentText, hasRuns } from '../../../../checkers/coverage/extent.ts';
import { textsAt } from '../../../../checkers/remark.ts';
import { durationText, momentOfDay } from '../../../../checkers/time-text.ts';
import {
  type Block,
  type Blocks,
  type Document,
  type DocumentCase,
  type DocumentSection,
  inFiles,
} from '../../../../reports/document/document.ts';
import { excusedEvents, excusedLead } from '../../../../reports/document/excused-events.ts';
import { excusedWarnings, listedLines } from '../../../../reports/model/verdict/excused-events.ts';
import { omissionRemarks } from '../../../../reports/model/verdict/unchecked-items.ts';
import { defined } from '../../../core/defined.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { campaignKind } from '../../fuzz/campaign-directory.ts';
import { fuzzOptionsFromFlags } from '../../fuzz/fuzz-options.ts';
import { campaignDocument, factsOf } from '../../fuzz/reports/campaign-document.ts';
import { campaignWarnings } from '../../fuzz/reports/campaign-facts.ts';
import { faultCountBlocks, faultsSection } from '../../fuzz/reports/fault-counts.ts';
import type { RunDetails } from '../../fuzz/reports/finding-pictures.ts';
import { blockedClause, withBlockedReason } from '../blocked-text.ts';
import { type GateVerdict, imagesOf } from '../conclude-gate.ts';
import type { Gate } from '../gate.ts';
import type { TestOutcome } from '../test-outcome.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline, gateSentence } from './gate-headline.ts';
import { guaranteesOf, withoutTotal } from './guarantees.ts';
import { commandOf } from './test-names.ts';
import { campaignRow, looks, testEntry, testRows } from './test-rows.ts';

export function gateDocument(verdict: GateVerdict, directory: string, runs: RunDetails = {}): Document {
  const { gate, conclusion, reason, part, tests, campaign, excused, today } = verdict;
  const place = { directory, today, ...runs };
  const fuzzed = campaign && campaignDocument(campaign, directory, runs, `${campaignKind}/`);
  const ofCampaign = (id: string): Blocks => fuzzed?.details.find((each) => each.id === id)?.blocks ?? [];
  const expected = tests.filter(({ state }) => state === 'expected').map((test) => testEntry(test, place));
  const gaps = omissionRemarks(verdict.omissions, conclusion);
  const rows = guaranteesOf({ ...verdict, omissions: [] });
  // What the tests had to cover matters for the verdict only if they did not.
  const covered = rows.filter(
    ({ isCoverage, status }) => isCoverage && ['met', 'not checked'].includes(status),
  );
  const guaranteed = rows.filter((row) => !covered.includes(row));
  const counted = guaranteed.filter((row) => withoutTotal(row).detail !== row.detail);
  const guarantees: DocumentSection = {
    id: 'guarantees',
    title: 'Guarantees',
    blocks: [{ kind: 'statuses', subject: 'Guarantee', rows: guaranteed.map(withoutTotal) }],
  };
  const folded: readonly DocumentSection[] = [
    excusedEvents(excused),
    { id: 'gaps', title: 'Gaps', blocks: textsAt('detail', gaps) },
    { id: 'no-verdict', title: 'Trials without a verdict', blocks: ofCampaign('no-verdict') },
    {
      id: 'fuzzing',
      title: 'Fuzz campaign',
      blocks: [campaign && factsOf(campaign), ...ofCampaign('exercised')],
    },
    {
      id: 'coverage',
      title: 'What was tested',
      blocks: [totalsOf(verdict), { kind: 'statuses', subject: 'Item', rows: [...counted, ...covered] }],
    },
  ];
  const cases = [
    ...tests.map((test) => caseOf(test, verdict, directory)),
    ...(fuzzed?.cases ?? unfuzzed(gate)),
  ];
  const commit = commitText(gate);
  return {
    directory,
    origin: `${gate.isRepetition ? 'repeated test' : 'gate'} · ${momentOfDay(gate.startedAt)}${part ? ` · ${part}` : ''}`,
    conclusion,
    headline: gateHeadline(verdict),
    reason,
    sentence: gateSentence(verdict),
    part,
    lead: leadOf(verdict),
    tests: [
      ...testRows(tests, place),
      ...(fuzzed
        ? [
            campaignRow(
              campaign,
              fuzzed.answer.flatMap(({ blocks }) => blocks),
            ),
          ]
        : []),
    ],
    // Only a pass rests on them.
    answer: conclusion === 'valid' ? [guarantees] : [],
    advice: gateAdvice(verdict),
    next: hasRunToMinimize(verdict) ? shellWords(['faultline', 'why', directory]) : undefined,
    warnings: [
      ...textsAt('warning', gaps),
      ...excusedWarnings(excused),
      // The tests and the campaign have the same warnings about an adapter.
      ...new Set([...verdict.notes, ...(campaign ? campaignWarnings(campaign) : [])]),
    ].map((text) => text.replace(/^warning: /i, '')),
    details: [
      ...(conclusion === 'valid' ? [] : [guarantees]),
      { ...faultsSection, blocks: verdict.bySystem.flatMap(faultCountBlocks) },
      { id: 'expected', title: 'Expected violations', blocks: [...expected, ...ofCampaign('known')] },
      ...folded.map((section) => ({ ...section, isFolded: true })),
    ],
    cases: cases.map((each) => ({ ...each, properties: { ...each.properties, ...defined({ commit }) } })),
    leftOut: guaranteesOf(verdict).filter(({ status }) => status === 'not checked'),
  };
}

/** A gate can also fail on a requirement, which no single run explains. */
function hasRunToMinimize({ tests, campaign }: GateVerdict): boolean {
  return campaign?.verdict.conclusion === 'violation' || tests.some(({ state }) => state === 'violation');
}

function commitText({ commits }: Gate): string | undefined {
  return commits?.join(', ');
}

function leadOf({ gate, tests, campaign, conclusion, extent, excused }: GateVerdict): Blocks {
  const images = imagesOf(tests, campaign).flatMap((code) => [' ', { code }]);
  const commit = commitText(gate);
  return [
    // The headline of a valid gate has it, and it leaves out the runs without a verdict.
    conclusion === 'violation' && hasRuns(extent) && `Tested: ${extentText(extent)}`,
    commit && { kind: 'paragraph', text: ['Commit: ', { code: commit }], ...inFiles },
    images.length > 0 && { kind: 'paragraph', text: ['Tested images:', ...images], ...inFiles },
    ...excusedLead(excused),
  ];
}

function totalsOf({ gate, tests, campaign }: GateVerdict): Block {
  const attempts = Object.values(gate.results).flatMap((result) => result.attempts);
  const totalMs = attempts.reduce((sum, { ms }) => sum + ms, campaign?.elapsedMs ?? 0);
  const retries = tests.reduce((sum, each) => sum + each.retries, 0);
  const facts = {
    'Total run time': durationText(totalMs * 1e6),
    ...(retries > 0 && { 'Retries after harness failures': retries }),
  };
  return { kind: 'facts', facts };
}

function caseOf(test: TestOutcome, { gate, today }: GateVerdict, directory: string): DocumentCase {
  const { testCase, state, attempt, note } = test;
  const { sentence, folder, image } = attempt ?? {};
  const attempts = gate.results[testCase.name]?.attempts ?? [];
  const kind = state === 'expected' ? 'skipped' : looks[state].tone === 'bad' ? 'failure' : 'error';
  const message = state === 'violation' ? sentence : (note ?? sentence);
  const rows = attempts.flatMap(listedLines);
  const report = folder && `${folder}/report.html`;
  return {
    ...testCase,
    startedAt: gate.startedAt,
    ms: attempts.reduce((sum, { ms }) => sum + ms, 0),
    ...(state !== 'valid' && { result: message === undefined ? notRun(gate) : { kind, message } }),
    properties: defined({ sentence, command: commandOf(testCase), report, image }),
    blocks:
      attempt === undefined ? [] : [...testEntry(test, { directory, today }).blocks, { kind: 'list', rows }],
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
