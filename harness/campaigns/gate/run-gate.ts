// Runs a planned gate, or the rest of it, and keeps its directory up to date.

import { defined } from '../../core/defined.ts';
import { noteViolation } from '../../core/process/exit-guard.ts';
import { gitCommit } from '../../run-directory/provenance.ts';
import type { Campaign } from '../fuzz/campaign.ts';
import type { RunDetails } from '../fuzz/reports/finding-pictures.ts';
import { type Attempt, mayBeReplaced } from '../runner/attempt.ts';
import { today } from '../runner/expected-violations.ts';
import { defaultJobs, TestRunner } from '../runner/test-runner.ts';
import { writeDocument } from '../runner/write-document.ts';
import { concludeGate, type GateVerdict, shardOf } from './conclude-gate.ts';
import type { Gate, TestCase, TestResult } from './gate.ts';
import { readGateDetails, writeGate } from './gate-directory.ts';
import { ProgressPage } from './progress-page.ts';
import { isOwnCheckout } from './project-store.ts';
import { gateDocument } from './reports/gate-document.ts';
import { guaranteesOf } from './reports/guarantees.ts';
import { runTests, type Schedule } from './run-tests.ts';
import { continuingAfterAccepted, type TestOutcome, testOutcome } from './test-outcome.ts';

export interface GateRun extends Omit<Schedule, 'now' | 'jobsIn'> {
  /** If undefined, the default for each test's environment. */
  readonly jobs?: number | undefined;
  /** Stop at the first test that does not pass. */
  readonly untilFailure: boolean;
  /** The result is disposed of when the test ends. */
  readonly onTestStart?: (testCase: TestCase) => Disposable;
  /** Called after each test, with the number of finished tests. */
  readonly onTestEnd: (checked: TestOutcome, done: number) => void;
  /** Gets what holds up the start of a test. */
  readonly onNote: (testCase: TestCase, text: string) => void;
  /** The gate's fuzz campaign, unless it has none or has run it. */
  readonly campaign?:
    | { readonly timeLimitMs: number; readonly run: (maxMs: number) => Promise<Campaign> }
    | undefined;
}

/** Tests that already have a result are skipped, unless only the harness has failed. */
export async function runGate(planned: Gate, directory: string, run: GateRun): Promise<GateVerdict> {
  const { ended: _ended, verdict: _verdict, commits: _commits, ...rest } = planned;
  const hasWork = pendingTests(planned).length > 0 || run.campaign !== undefined;
  const commits = hasWork ? await testedCommits(planned) : planned.commits;
  const started = {
    ...rest,
    ...defined({ commits }),
    ...(hasWork && isOwnCheckout() && { isOwnCheckout: true as const }),
  };
  const results: Record<string, TestResult> = { ...planned.results };
  const earlier = (name: string): readonly Attempt[] => results[name]?.attempts ?? [];
  const gate = (): Gate => ({ ...started, results });
  const page = new ProgressPage(directory);
  const save = (): void => {
    writeGate(directory, gate());
    page.update(gate());
  };
  save();
  // A second signal exits at once. GitHub sends one 7.5 seconds after it cancels a job.
  const closeAtExit = (): void => {
    if (run.signal.aborted) closeGate({ ...gate(), ended: 'interrupted' }, directory);
  };
  process.on('exit', closeAtExit);
  using _ = { [Symbol.dispose]: () => void process.off('exit', closeAtExit) };
  const tests = shardOf(planned);
  await using runner = new TestRunner();
  const begun = performance.now();
  const ended = await runTests(
    pendingTests(planned),
    {
      ...run,
      // The campaign may take up to half of the budget from the tests.
      budgetMs:
        run.budgetMs -
        Math.min(run.campaign?.timeLimitMs ?? 0, Number.isFinite(run.budgetMs) ? run.budgetMs / 2 : 0),
      jobsIn: (environment) => run.jobs ?? defaultJobs(environment),
      now: () => performance.now() - begun,
    },
    {
      async run(testCase) {
        using _ = run.onTestStart?.(testCase);
        return await runner.run(
          continuingAfterAccepted(testCase, planned.policy, today()),
          directory,
          run.signal,
          (text) => run.onNote(testCase, text),
        );
      },
      // One failure is enough.
      isNeedless: ({ finding }) =>
        finding !== undefined &&
        tests.some(
          (each) =>
            each.finding?.name === finding.name && testOutcome(each, gate(), today()).state === 'violation',
        ),
      onResult(testCase, result) {
        results[testCase.name] = { attempts: [...earlier(testCase.name), ...result.attempts] };
        save();
        const checked = testOutcome(testCase, gate(), today());
        if (checked.state === 'violation') noteViolation();
        run.onTestEnd(checked, Object.keys(results).length);
        return run.untilFailure && checked.state !== 'valid' && checked.state !== 'expected';
      },
    },
  );
  const isStopped = ended === 'failure' || ended === 'interrupted';
  if (!isStopped && run.campaign !== undefined) page.announceFuzzing({ ...gate(), ...defined({ ended }) });
  const campaign = isStopped
    ? undefined
    : await run.campaign?.run(run.budgetMs - (performance.now() - begun));
  return await finishGate({ ...gate(), ...defined({ ended, campaign }) }, directory);
}

export function pendingTests(gate: Gate): readonly TestCase[] {
  return shardOf(gate).filter(({ name }) => (gate.results[name]?.attempts ?? []).every(mayBeReplaced));
}

/** Undefined if the commit of any result is unknown. */
async function testedCommits({ commits, results, campaign }: Gate): Promise<readonly string[] | undefined> {
  const { commit } = await gitCommit();
  const hasResults = Object.keys(results).length > 0 || campaign !== undefined;
  if (commit === undefined || (hasResults && commits === undefined)) return undefined;
  return [...new Set([...(hasResults ? (commits ?? []) : []), commit])];
}

/** Writes the verdict and the reports, with the pictures and causes of its violations. */
export async function finishGate(gate: Gate, directory: string): Promise<GateVerdict> {
  return closeGate(gate, directory, await readGateDetails(gate, directory));
}

/** Synchronous, so that it also works after a second signal. */
function closeGate(gate: Gate, directory: string, details?: RunDetails): GateVerdict {
  const verdict = concludeGate(gate, today());
  const { conclusion, sentence, reason, excused, omissions, extent } = verdict;
  const guarantees = guaranteesOf(verdict).map(({ isCoverage: _isCoverage, places: _places, ...row }) => row);
  writeGate(directory, {
    ...gate,
    verdict: { conclusion, sentence, reason, excused, omissions, ...defined({ extent }), guarantees },
  });
  writeDocument(gateDocument(verdict, directory, details));
  return verdict;
}
