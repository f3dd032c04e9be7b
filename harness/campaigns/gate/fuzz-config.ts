// The `fuzz` entry of a configuration file: the campaign that the gate runs, and the defaults of `faultline fuzz`.

import { dirname, relative, resolve } from 'node:path';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { testConfigShape } from '../../plan/config/config-shape.ts';
import { flagsFromConfig } from '../../plan/settings/config-flags.ts';
import type { Kind } from '../../plan/settings/value-types.ts';
import { defaultCorpus, type FuzzOptions } from '../fuzz/fuzz-plan.ts';
import type { GateConfig, GateTest } from './gate-config.ts';
import { systemFromHere } from './system-from-here.ts';

/** The options of `faultline fuzz`. */
export interface FuzzConfig
  extends Pick<GateTest, 'settings' | 'consistency' | 'allow' | 'mutant' | 'image' | 'baseImage'> {
  /** How long to run, such as `5m`. */
  readonly for?: string;
  /** With fewer trials that reach a verdict, the gate is unknown. */
  readonly minTrials?: number;
  /** Such as `1..`, `1..100` or `random`. */
  readonly seeds?: string;
  /** A system name, or an adapter path relative to the configuration file. Default: the system of the tests. */
  readonly system?: string;
  /** `sim` (the default), `local` or `docker`. */
  readonly environment?: string;
  readonly workload?: string;
  /** The faults to draw from. */
  readonly nemesis?: readonly string[];
  /** Faults to leave out of the default ones. */
  readonly except?: readonly string[];
  readonly nodes?: number;
  /** CPU time limit per trial, such as `1m`. */
  readonly trialCpu?: string;
  readonly jobs?: number;
  readonly untilFailure?: boolean;
  /** Relative to the configuration file. */
  readonly corpus?: string;
}

export const fuzzShape = {
  for: ['text'],
  minTrials: ['a number'],
  seeds: ['text'],
  system: ['text'],
  environment: ['text'],
  workload: ['text'],
  nemesis: ['an array'],
  except: ['an array'],
  nodes: ['a number'],
  trialCpu: ['text'],
  jobs: ['a number'],
  untilFailure: ['true or false'],
  corpus: ['text'],
  settings: testConfigShape.settings,
  consistency: testConfigShape.consistency,
  allow: testConfigShape.allow,
  mutant: testConfigShape.mutant,
  image: testConfigShape.image,
  baseImage: testConfigShape.baseImage,
} as const satisfies Record<keyof FuzzConfig, readonly Kind[]>;

/**
 * The options with paths relative to the working directory. `system` overrides the configured one. Throws UsageError if the
 * system to fuzz is ambiguous.
 */
export function fuzzOptionsOf(config: GateConfig, path: string, system?: string): FuzzOptions {
  const fromHere = (name: string): string => systemFromHere(name, dirname(path));
  const configured = config.fuzz?.system ?? (system === undefined ? systemOfTests(config, path) : undefined);
  const chosen = system ?? (configured && fromHere(configured));
  const test = Object.values(config.tests).find((each) =>
    [each.system ?? []].flat().some((name) => resolve(fromHere(name)) === resolve(chosen ?? '')),
  );
  // The tests state what the store guarantees, and whether it is replicated.
  const inherited = defined({
    consistency: test?.consistency,
    allow: test?.allow,
    image: test?.image,
    nodes: test?.nodes === 1 ? 1 : undefined,
  });
  const fuzz: FuzzConfig = { ...inherited, ...config.fuzz };
  const { settings, consistency, allow, mutant, image, baseImage } = fuzz;
  const flags = flagsFromConfig(defined({ settings, consistency, allow, mutant, image, baseImage }));
  return {
    ...(flags as FuzzOptions),
    for: fuzz.for,
    'min-trials': fuzz.minTrials,
    seeds: fuzz.seeds,
    system: chosen,
    env: fuzz.environment,
    workload: fuzz.workload,
    nemesis: fuzz.nemesis && (fuzz.nemesis.join(',') || 'none'),
    except: fuzz.except?.join(',') || undefined,
    nodes: fuzz.nodes,
    'trial-cpu': fuzz.trialCpu,
    jobs: fuzz.jobs,
    'until-failure': fuzz.untilFailure,
    corpus: relative('.', resolve(dirname(path), fuzz.corpus ?? defaultCorpus)) || '.',
  };
}

/** Undefined for the built-in register. Fuzzing that in place of the tests' store would prove nothing. */
function systemOfTests({ tests }: GateConfig, path: string): string | undefined {
  const named = Object.values(tests).filter(({ system, bin }) => (system ?? bin) !== undefined);
  const [system, ...others] = new Set(named.flatMap((test) => test.system ?? []));
  if (named.length > 0 && (system === undefined || others.length > 0))
    throw new UsageError(`${path}: cannot tell which system to fuzz; set fuzz.system, or pass --system`);
  return system;
}
