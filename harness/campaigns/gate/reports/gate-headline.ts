// What a gate's result means for a release, in one line: the system, the commit and what broke.

import { openDetails } from '../../../../checkers/checklist.ts';
import { extentText, hasRuns } from '../../../../checkers/coverage/extent.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import { omissionsText } from '../../../../reports/model/verdict/unchecked-items.ts';
import { verdictSentence } from '../../../verdict/conclude.ts';
import { type Campaign, campaignClaim, trialCounts } from '../../fuzz/campaign.ts';
import {
  type Breakage,
  breakagesIn,
  breakageText,
  faultsClause,
  mutantClause,
  symptomOf,
  systemText,
} from '../../fuzz/reports/breakage.ts';
import { signatureOf } from '../../runner/attempt.ts';
import { type GateVerdict, listedOutcomes } from '../conclude-gate.ts';
import { countTests } from '../listed-tests.ts';
import { newViolationOf, type TestOutcome } from '../test-outcome.ts';
import { mutantOf } from './test-names.ts';

export function gateHeadline(verdict: GateVerdict): string {
  const { conclusion, tests, campaign, part } = verdict;
  const [first, ...others] = breakagesOf(verdict);
  if (first !== undefined) return `${subjectOf([first.system], verdict)} ${breakageText(first, others)}`;
  const subject = subjectOf(verdict.systems, verdict);
  const whole = verdict.gate.isRepetition ? 'the repeated test' : 'the gate';
  if (conclusion === 'violation') return `${subject} failed ${whole}`;
  if (conclusion !== 'valid') return whyUndecided(verdict);
  const untested = omissionsText(
    verdict.omissions.filter(({ isOfMachine, isInHeadline }) => isOfMachine ?? isInHeadline),
  );
  const but = untested === '' ? '' : `, which did not test ${untested}`;
  const extent = hasRuns(verdict.extent) ? ` (${extentText(verdict.extent)})` : '';
  const hasKnown = tests.some(({ state }) => state === 'expected') || (campaign?.findings.length ?? 0) > 0;
  return `${subject} passed ${part === undefined ? '' : `${part} of `}${whole}${hasKnown ? ', with known violations' : ''}${extent}${but}`;
}

/** The verdict's line. A stored verdict has the counts instead. */
export function gateSentence(verdict: GateVerdict): string {
  const { conclusion, sentence, reason } = verdict;
  const headline = gateHeadline(verdict);
  return headline === reason ? sentence : verdictSentence(conclusion, headline).sentence;
}

function whyUndecided({ conclusion, gate, tests, campaign, missing, reason }: GateVerdict): string {
  if (gate.blockedBy !== undefined || conclusion === 'interrupted') return reason;
  const share = (some: readonly TestOutcome[]): string =>
    `${countTests(some)} of ${plural(countTests(tests), gate.isRepetition ? 'run' : 'test')}`;
  const undecided = tests.filter(({ state }) => state === conclusion);
  if (undecided.length > 0) return `${share(undecided)} reached no verdict`;
  if (campaign?.verdict.conclusion === conclusion) return whyCampaignUndecided(campaign);
  const left = tests.filter(({ state }) => state === 'not-run');
  // A saved finding may have had only some of its runs.
  const isPartly = listedOutcomes(tests).filter(({ state }) => state === 'not-run').length < countTests(left);
  if (left.length > 0 && gate.ended === undefined)
    return `${share(left)} did not ${isPartly ? 'finish' : 'run'}`;
  return missing.length > 0 ? `the gate lacks ${list(missing)}` : reason;
}

function whyCampaignUndecided(campaign: Campaign): string {
  const { required, decided } = trialCounts(campaign);
  const { conclusion, checklist } = campaign.verdict;
  const [open] = openDetails(checklist);
  if (campaign.ended !== 'finished' || (decided === 0 && conclusion === 'unknown') || open === undefined)
    return `fuzzing: ${campaignClaim(campaign)}`;
  const isShort = conclusion === 'unknown' && decided < required && campaign.missing.length === 0;
  return isShort ? `fuzzing finished ${decided} of the ${required} required trials` : `fuzzing: ${open}`;
}

/** The commit is the project's, so it describes the built-in register only in Faultline's own checkout. */
function subjectOf(systems: readonly string[], { gate }: GateVerdict): string {
  const { commits = [], isOwnCheckout = false } = gate;
  const names = systems.map(systemText);
  const hashes = commits.map((commit) => commit.replace(/^([\da-f]{7})[\da-f]+/, '$1'));
  const hasCommit = hashes.length > 0 && (isOwnCheckout || systems.some((name) => name !== 'register'));
  return `${list(names) || 'the system'}${hasCommit ? ` at ${list(hashes)}` : ''}`;
}

/** Violations come before missed thresholds. */
function breakagesOf({ tests, campaign }: GateVerdict): readonly Breakage[] {
  const inTests = tests
    .filter(({ state }) => state === 'violation')
    .map((test) => {
      const { testCase, attempt } = test;
      const violations = attempt?.violations ?? [];
      const signature = signatureOf(newViolationOf(test) ?? {});
      const examples = violations.filter((each) => signatureOf(each) === signature);
      return {
        system: testCase.system,
        what: symptomOf(signature, examples),
        circumstances: faultsClause('a test', testCase.faults) + mutantClause(mutantOf(testCase)),
      };
    });
  const missed = tests
    .filter(({ state }) => state === 'missed-limit')
    .map(({ testCase: { system, faults } }) => ({
      system,
      what: 'misses a threshold',
      circumstances: faultsClause('a test', faults),
    }));
  return [...inTests, ...(campaign === undefined ? [] : breakagesIn(campaign)), ...missed];
}
