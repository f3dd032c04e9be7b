// What `faultline gate --dry-run` prints.

import { plural } from '../../../../checkers/plural.ts';
import { defined } from '../../../core/defined.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { type FuzzOptions, fuzzArgv } from '../../fuzz/fuzz-options.ts';
import { shardOf } from '../conclude-gate.ts';
import type { Gate, TestCase } from '../gate.ts';
import { commandOf } from './test-names.ts';

type PlannedTest = Pick<
  TestCase,
  'name' | 'workload' | 'system' | 'environment' | 'faults' | 'seed' | 'additions'
>;

export interface GatePlan {
  /** Those that this shard has yet to run, in order. */
  readonly tests: readonly (PlannedTest & { readonly command: string })[];
  readonly fuzz?: { readonly command: string };
  /** Warnings, and what the gate leaves out. */
  readonly notes: readonly string[];
  /** Why the gate can never be valid. Absent if it can. */
  readonly neverValid?: readonly string[];
  /** Why the gate cannot run on this machine. */
  readonly blockedBy?: string;
}

export function gatePlan(
  gate: Gate,
  fuzz: FuzzOptions | undefined,
  notes: readonly string[],
  neverValid: readonly string[],
): GatePlan {
  const tests = shardOf(gate)
    .filter(({ name }) => gate.results[name] === undefined)
    .map((test) => {
      const { name, workload, system, environment, faults, seed, additions } = test;
      return {
        name,
        workload,
        system,
        environment,
        faults,
        seed,
        ...defined({ additions }),
        command: commandOf(test),
      };
    });
  return {
    tests,
    ...(fuzz && { fuzz: { command: shellWords(['faultline', ...fuzzArgv(fuzz)]) } }),
    notes,
    ...(neverValid.length > 0 && { neverValid }),
    ...defined({ blockedBy: gate.blockedBy }),
  };
}

/** One line for each set of additions that the tests have. */
export function additionLines({ tests }: GatePlan): readonly string[] {
  const lists = tests.flatMap(({ additions }) => additions?.join(', ') || []);
  return [...Map.groupBy(lists, (names) => names)].map(
    ([names, same]) => `Faultline adds to ${plural(same.length, 'test')}: ${names}`,
  );
}
