// `faultline gate`: many runs, one verdict.

import { rm } from 'node:fs/promises';
import { countsAgainstStore } from '../../checkers/checklist.ts';
import { addUp } from '../../checkers/items.ts';
import { omissionsByReason } from '../../reports/model/verdict/unchecked-items.ts';
import { readCampaign } from '../campaigns/fuzz/campaign-directory.ts';
import {
  type FuzzFlags,
  type FuzzOptions,
  fuzzArgv,
  fuzzOptionsFromFlags,
  selectOptions,
} from '../campaigns/fuzz/fuzz-options.ts';
import { whyTooFewTrials } from '../campaigns/fuzz/never-valid.ts';
import { type PreparedCampaign, prepareCampaign, runCampaign } from '../campaigns/fuzz/run-campaign.ts';
import { namedWorkloads } from '../campaigns/fuzz/store/searched-workloads.ts';
import { type GateVerdict } from '../campaigns/gate/conclude-gate.ts';
import type { Gate } from '../campaigns/gate/gate.ts';
import { campaignDirectoryOf, printedGate, readGate } from '../campaigns/gate/gate-directory.ts';
import { testWarnings } from '../campaigns/gate/gate-omissions.ts';
import { gateProgress } from '../campaigns/gate/gate-progress.ts';
import { whyGateNeverValid } from '../campaigns/gate/never-valid.ts';
import { withCurrentAdditions } from '../campaigns/gate/replan-tests.ts';
import { reportToGithub } from '../campaigns/gate/report-to-github.ts';
import { gateDocument } from '../campaigns/gate/reports/gate-document.ts';
import { additionLines, gatePlan } from '../campaigns/gate/reports/gate-plan.ts';
import { requiredOfCampaign } from '../campaigns/gate/requirements.ts';
import { finishGate, pendingTests, runGate } from '../campaigns/gate/run-gate.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { rememberStart } from '../core/started-here.ts';
import { refuseForeignPlan } from '../plan/config/refuse-foreign-plan.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { neverValidWarning } from '../plan/never-valid.ts';
import { gitCommit } from '../run-directory/provenance.ts';
import { createSeriesDirectory, latestSeries } from '../run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printDocument } from '../terminal/print-document.ts';
import { print, printJson } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { type GateArguments, gateSettings, refuseReplanning } from './arguments/gate-arguments.ts';
import { simulationsOf } from './arguments/gate-simulator.ts';
import { planGate } from './arguments/plan-gate.ts';
import { simulateSomewhere } from './container/simulate-somewhere.ts';

export async function gateCommand(args: GateArguments): Promise<number> {
  const settings = gateSettings(args);
  const resumed = args.resume ? await earlierGate(args) : undefined;
  const gate = resumed === undefined ? await planGate(args, settings) : await withSimulator(resumed.gate);
  const fuzz = pendingCampaign(gate);
  const isBlocked = gate.blockedBy !== undefined;
  await using prepared =
    fuzz && !isBlocked ? await prepareCampaign(fuzz, gate.policy.expectedViolations ?? []) : undefined;
  const neverValid = isBlocked ? [] : await whyNeverValid(gate, prepared, Number.isFinite(settings.budgetMs));
  const notes = [
    ...(gate.notes ?? []),
    ...testWarnings(gate.cells),
    ...omissionsByReason(addUp(gate.omissions ?? [])).map(
      ({ what, why, isPhrase }) => `this gate ${isPhrase ? 'leaves out' : 'does not test'} ${what}: ${why}`,
    ),
    ...neverValid.map((reason) => neverValidWarning('gate', reason)),
  ];
  if (args['dry-run']) {
    for (const note of [...notes, ...(isBlocked ? [`this gate cannot run here: ${gate.blockedBy}`] : [])])
      process.stderr.write(`${note}\n`);
    const plan = gatePlan(gate, fuzz, notes, neverValid);
    for (const line of additionLines(plan)) process.stderr.write(`${line}\n`);
    if (args.json) printJson(`${JSON.stringify(plan, undefined, 2)}\n`);
    else print([...plan.tests, ...(plan.fuzz ? [plan.fuzz] : [])].map(({ command }) => command).join('\n'));
    return exitCodes.valid;
  }
  if (resumed === undefined || resumed.isReplanned) rememberStart(['plan', identityOf(gate)]);
  const directory =
    resumed?.directory ?? (await createSeriesDirectory(args.out, 'gate', new Date(gate.startedAt)));
  if (isBlocked) return report(await finishGate(gate, directory), directory, args);
  const progress = gateProgress(gate, directory, args.json ? undefined : print);
  for (const note of notes) progress.say(note);
  using interruption = onInterrupt(
    progress.say,
    () => {},
    `canceling the running tests; resume with: ${commandOnLatest(args, 'gate', '--resume')}`,
  );
  const { signal } = interruption;
  let verdict: GateVerdict;
  try {
    verdict = await runGate(gate, directory, {
      ...settings,
      signal,
      onTestStart: progress.testStarted,
      onNote: progress.testNoted,
      onTestEnd: progress.testEnded,
      campaign: prepared && {
        timeLimitMs: prepared.plan.timeLimitMs,
        async run(maxMs) {
          progress.end();
          using status = new StatusLine();
          await rm(campaignDirectoryOf(directory), { recursive: true, force: true });
          const required = requiredOfCampaign(gate);
          return await runCampaign(prepared, campaignDirectoryOf(directory), {
            signal,
            status,
            maxMs,
            required,
            isInGate: true,
          });
        },
      },
    });
  } finally {
    progress.end();
  }
  return report(verdict, directory, args, progress.printed, interruption.by());
}

async function whyNeverValid(
  gate: Gate,
  prepared: PreparedCampaign | undefined,
  hasBudget: boolean,
): Promise<readonly string[]> {
  if (prepared === undefined) return whyGateNeverValid(gate, gate.campaign?.plan, hasBudget);
  const { plan, target, described } = prepared;
  const faults = [...(target.space['faults'] ?? []), ...(target.undrawnFaults ?? [])];
  return [
    ...whyGateNeverValid(gate, { ...described, space: { ...target.space, faults } }, hasBudget),
    ...whyTooFewTrials(plan, await target.countExtraTrials()),
  ];
}

/** Returns the exit code. */
function report(
  verdict: GateVerdict,
  directory: string,
  args: GateArguments,
  printed?: ReadonlySet<string>,
  signal?: NodeJS.Signals,
): number {
  const document = gateDocument(verdict, directory);
  const next =
    document.next === undefined
      ? signal && commandOnLatest(args, 'gate', '--resume')
      : commandOnLatest(args, 'why');
  if (args.json) printJson(printedGate(directory));
  else printDocument({ ...document, next }, printed);
  reportToGithub(verdict, directory);
  const isAdapterWrong =
    verdict.campaign?.usageError !== undefined && verdict.conclusion === 'harness-failure';
  return isAdapterWrong ? exitCodes.usage : exitCodeOf(verdict.conclusion, signal);
}

/** A resumed gate keeps its plan, so nothing can stand in for the simulator. */
async function withSimulator(earlier: Gate): Promise<Gate> {
  const { blockedBy: _, ...gate } = earlier;
  const open = pendingTests(gate);
  return {
    ...gate,
    ...defined({ blockedBy: await simulateSomewhere(simulationsOf(open, pendingCampaign(gate))) }),
  };
}

function commandOnLatest({ out }: GateArguments, ...words: readonly string[]): string {
  return shellWords(['faultline', ...words, ...(out === defaults.out ? [] : ['--out', out])]);
}

/** The options of the campaign that the gate has yet to run. One that is not valid starts over, unless it counts against the store. */
function pendingCampaign({ fuzz, campaign, shard }: Gate): FuzzOptions | undefined {
  const { conclusion, checklist } = campaign?.verdict ?? {};
  if (fuzz === undefined || conclusion === 'valid' || countsAgainstStore(checklist)) return undefined;
  return { ...fuzzOptionsFromFlags(fuzz), ...(shard && { shard: `${shard.index}/${shard.count}` }) };
}

/** What this machine remembers of a gate that it planned. */
function identityOf({ cells, fuzz }: Gate): unknown {
  return fuzz === undefined ? cells : [cells, fuzz];
}

/** The campaign's options that name code or directories, as the arguments of a test. */
function externalArgv(fuzz: FuzzFlags): readonly string[] {
  const options = fuzzOptionsFromFlags(fuzz);
  const [, ...flags] = fuzzArgv(
    selectOptions(options, ({ type }, name) => type.isExternal ?? name === 'system'),
  );
  return ['test', ...namedWorkloads(options.workload ?? 'register').slice(0, 1), ...flags];
}

async function earlierGate(
  args: GateArguments,
): Promise<{ readonly gate: Gate; readonly directory: string; readonly isReplanned: boolean }> {
  refuseReplanning(args);
  const directory = await latestSeries(args.out, 'gate');
  const stored = await readGate(directory);
  const commands = [
    ...stored.cells.map(({ words }) => words),
    ...(stored.fuzz ? [externalArgv(stored.fuzz)] : []),
  ];
  await refuseForeignPlan({ directory, plan: identityOf(stored), commands, system: args.system });
  const gate = await withCurrentAdditions(stored);
  // A killed gate has not recorded what its campaign found.
  const found = gate.campaign ?? (await readCampaign(campaignDirectoryOf(directory)).catch(() => undefined));
  const known = found && countsAgainstStore(found.verdict.checklist) ? { ...gate, campaign: found } : gate;
  if (pendingTests(known).length === 0 && pendingCampaign(known) === undefined)
    await refuseOutdatedPass(known);
  const resumed = withCampaignLimits(known, args);
  return { gate: resumed, directory, isReplanned: gate !== stored || resumed !== known };
}

/** A finished gate only repeats its verdict, which says nothing about a later commit. Throws UsageError. */
async function refuseOutdatedPass({ commits, verdict }: Gate): Promise<void> {
  const { commit } = await gitCommit();
  const hashOf = (text: string): string => text.replace(/ .*/, '');
  const isOutdated = commit !== undefined && commits?.every((tested) => hashOf(tested) !== hashOf(commit));
  if (isOutdated && verdict?.conclusion === 'valid')
    throw new UsageError(
      `--resume: the latest gate has finished, and did not test the commit ${hashOf(commit)}; run the gate without --resume`,
    );
  process.stderr.write('The latest gate has nothing left to run, so this is its earlier verdict.\n');
}

/** A campaign that was too short for a verdict can be repeated with other limits, without the gate's tests. */
function withCampaignLimits(gate: Gate, { fuzz, 'min-trials': minTrials }: GateArguments): Gate {
  if (fuzz === undefined && minTrials === undefined) return gate;
  if (fuzz === 'none' || pendingCampaign(gate) === undefined)
    throw new UsageError(
      `--resume continues the gate as it was planned; remove ${fuzz === undefined ? '--min-trials' : '--fuzz'}`,
    );
  if (fuzz !== undefined) durationMs('fuzz', fuzz);
  return { ...gate, fuzz: { ...gate.fuzz, ...defined({ for: fuzz, 'min-trials': minTrials }) } };
}
