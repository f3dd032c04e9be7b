// The plan of a run from the arguments of the command line, with the system of a user's file.

import { UsageError } from '../core/errors.ts';
import type { TestPlan } from '../run/test-plan.ts';
import { refuseEndlessWarmUp } from './config-effects.ts';
import { durationMs } from './duration.ts';
import { type FaultRecording, recordedSchedule, recordedScript } from './fault-recording.ts';
import { planTest, type TestConfig } from './plan-test.ts';
import { recordedFaults } from './recorded-faults.ts';
import { isOfRunningNodes, withRunningNodes } from './running-cluster.ts';
import { isStoreFile, isSystemFile, systemFromFile } from './system-file.ts';
import { testConfig } from './test-config.ts';
import type { TestArguments } from './test-options.ts';
import { workloadFromFile } from './workload-file.ts';

export interface PlannedArguments {
  readonly config: TestConfig;
  readonly plan: TestPlan;
  /** With --faults. */
  readonly recording?: FaultRecording;
}

/** `words` repeat the run, without its seed. `place` says where its folder belongs. Throws UsageError. */
export async function planArguments(
  args: TestArguments,
  words: readonly string[],
  place: Pick<TestConfig, 'name' | 'out'> = {},
): Promise<PlannedArguments> {
  const recorded = args.faults === undefined ? undefined : await recordedFaults(args.faults);
  if (recorded !== undefined && words.some((word) => /^--(?:nemesis|time-limit)(?:=|$)/.test(word)))
    throw new UsageError(
      '--faults: the run says which faults come when; leave out --nemesis and --time-limit',
    );
  const config = await withRunningNodes({
    ...testConfig(args),
    ...place,
    ...(recorded === undefined ? {} : settingsOf(recorded, args)),
  });
  refuseEndlessWarmUp(config);
  const system = await ownSystem(args);
  const workload = isSystemFile(args.workload) ? { workload: await workloadFromFile(args.workload) } : {};
  const plan = planTest({ ...config, ...system, ...workload }, words);
  if (recorded === undefined) return { config, plan };
  const { nodes } = plan.summary;
  if (recorded.nodes.every((node) => nodes.includes(node))) {
    const script = recordedScript(recorded);
    const summary = { ...plan.summary, ...(recorded.isFinding && { isOnceEnough: true as const }) };
    const repeated = { ...plan, summary, schedule: recordedSchedule(recorded), ...(script && { script }) };
    return { config, plan: repeated, recording: recorded };
  }
  throw new UsageError(
    `--faults ${args.faults}: its nodes were ${recorded.nodes.join(', ')}, and here they are ${nodes.join(', ')}`,
  );
}

/** Throws UsageError. */
async function ownSystem(args: TestArguments): Promise<Pick<TestConfig, 'system'>> {
  const { system, env, 'follow-leader': follows } = args;
  if (follows && !(await isStoreFile(system)))
    throw new UsageError('--follow-leader: only for the file of a store, such as --system ./my-store.mjs');
  if (!isSystemFile(system)) return {};
  return { system: await systemFromFile(system, env, follows ? { clientsFollowLeader: true } : {}) };
}

/** What the run had, unless the arguments say otherwise. */
function settingsOf(
  { faults, nodes, seed, lengthMs }: FaultRecording,
  args: TestArguments,
): Partial<TestConfig> {
  const given = args['warm-up'];
  const warmUpMs = given === undefined ? lengthMs / 5 : durationMs('warm-up', given);
  return {
    nemesis: faults.length === 0 ? ['none'] : faults,
    timeLimitMs: Math.max(1, lengthMs + warmUpMs),
    ...(args.nodes === undefined && !isOfRunningNodes(args.env) ? { nodes } : {}),
    ...(args.seed === undefined ? { seed } : {}),
  };
}
