// Plans a test whose main phase is a scenario. The scenario's verbs decide the faults.

import { allWorkloads } from '../../workloads/registry.ts';
import { scenarioReads } from '../../workloads/scenario-reads.ts';
import type { Scenario } from '../api/scenario.ts';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { UsageError } from '../core/errors.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { Workload } from '../generator/workload.ts';
import { runScenario } from '../scenario/run-scenario.ts';
import type { Script } from '../scenario/script.ts';
import { basicVerbs, destructuredNames, faultsByVerb, verbOf } from '../scenario/verb-names.ts';
import type { Vocabulary } from '../scenario/verbs.ts';
import type { TestConfig } from './config/test-config.ts';
import { servedObjects } from './refuse-impossible.ts';
import { settings } from './settings/settings.ts';

const defaultTimeLimitMs = 120_000;

/** Each of them orders or times faults, which is the scenario's job. */
const excludedSettings = [
  'nemesis',
  'faults',
  'faultCalls',
  'nemesisIntervalMs',
  'failoverTimeoutMs',
] as const;

export const faultFlags: readonly string[] = excludedSettings.map((name) => settings[name].flag);

/** They check any calls on any keys. The others rely on their workload, for example to drain a queue or to wait for replicas. */
const selfSufficient = [
  'linearizable',
  'set',
  'counter',
  'ids',
  'bank',
  'transactions',
  'kv',
  'echo',
  'custom',
];

/** The test with the scenario's faults and time limit. Throws UsageError. */
export function withScenarioFaults(config: TestConfig, scenario: Scenario): TestConfig {
  const excluded = excludedSettings.find((name) => config[name] !== undefined);
  if (excluded !== undefined)
    throw new UsageError(
      `${nameOf(config)}: a scenario orders its own faults, so it cannot run with --${settings[excluded].flag} or in a campaign`,
    );
  const byVerb = faultsByVerb(
    typeof config.system === 'object' ? Object.keys(config.system.faults ?? {}) : [],
  );
  const faults = new Set(verbsOf(config, scenario).flatMap((verb) => byVerb.get(verb) ?? []));
  return { ...config, nemesis: [...faults], timeLimitMs: config.timeLimitMs ?? defaultTimeLimitMs };
}

/** `plan` is that of {@link withScenarioFaults}. Throws UsageError for a verb that the test does not have. */
export function withScenario(plan: TestPlan, config: TestConfig, scenario: Scenario): TestPlan {
  const vocabulary = vocabularyOf(plan);
  const faultVerbs = faultsByVerb(Object.keys(plan.system.faults)).keys();
  const known = [...basicVerbs, ...vocabulary.calls.map(verbOf), ...faultVerbs];
  const unknown = verbsOf(config, scenario).find((verb) => !known.includes(verb));
  const name = nameOf(config);
  if (unknown !== undefined) {
    const calls = vocabulary.calls.join(', ') || 'none, because its checker relies on its own calls';
    const others = `the verbs in docs/reference/scenarios.md, and these calls of the workload ${plan.workload.name}: ${calls}`;
    throw new UsageError(`${name}: unknown verb '${unknown}'; ${allowedInstead(unknown, known, others)}`);
  }
  const { timeLimitMs } = plan.summary;
  return withMainScript(plan, name, (stage) =>
    runScenario(stage, { ...vocabulary, scenario, name, timeLimitMs }),
  );
}

/** The plan with a script in place of its main phase. That script need not use each fault, or make calls during them. */
export function withMainScript(plan: TestPlan, name: string, run: Script['run']): TestPlan {
  const { failoverTimeoutMs: _, ...summary } = plan.summary;
  const f = vocabularyOf(plan).calls.find((each) => ['read', 'get', 'txn'].includes(each));
  return {
    ...plan,
    summary: { ...summary, scenario: { name }, isOnceEnough: true },
    script: { replaces: 'main phase', run },
    ...(f !== undefined && { finalReadsOfScript: (keys, timeoutMs) => scenarioReads(f, keys, timeoutMs) }),
  };
}

export function vocabularyOf({ workload, system, faults }: TestPlan): Vocabulary {
  const { object = 'register', calls = workload.required, canDelete, reads } = workload;
  const served = servedObjects(system)[object];
  const deletes = canDelete === true && system.deletesRegisters === true ? ['delete'] : [];
  const possible = [...calls.filter((f) => served?.includes(f) ?? true), ...deletes];
  const isBuiltIn = allWorkloads.some(({ name }) => name === workload.name);
  return { faults, calls: checksAnyCalls(workload) ? possible : [], reads, ...(isBuiltIn && { object }) };
}

function checksAnyCalls({ checker }: Workload): boolean {
  return 'check' in checker || selfSufficient.includes(checker.checker);
}

function verbsOf(config: TestConfig, scenario: Scenario): readonly string[] {
  const verbs = destructuredNames(scenario.toString());
  if (verbs !== undefined) return verbs;
  throw new UsageError(
    `${nameOf(config)}: list the verbs that the scenario uses, as in scenario({ leader, kill, start }), so that their faults can be prepared`,
  );
}

function nameOf({ name = 'scenario' }: TestConfig): string {
  return name;
}
