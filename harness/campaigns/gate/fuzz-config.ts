// The `fuzz` entry of a configuration file: the campaign that the gate runs, and the defaults of `faultline fuzz`.

import { dirname, relative, resolve } from 'node:path';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { shapeOf, testConfigShape } from '../../plan/config/config-shape.ts';
import { defaultCorpus, type FuzzOptions, fuzzOptions } from '../fuzz/fuzz-options.ts';
import type { GateConfig } from './gate-config.ts';
import { nodesOfTests } from './nodes-of-tests.ts';
import { systemFromHere } from './system-from-here.ts';

const { shard: _shard, ...configurable } = fuzzOptions;

export const fuzzShape = {
  ...shapeOf(configurable),
  for: ['text', 'a number'],
  trialCpu: ['text', 'a number'],
  shortestWaitMs: testConfigShape.shortestWaitMs,
} as const;

/** A number is in milliseconds, like every other duration in the file. */
function durationText(given: string | number | undefined): string | undefined {
  return typeof given === 'number' ? `${given}ms` : given;
}

/**
 * The options with paths relative to the working directory. `system` overrides the configured one. Throws UsageError if the
 * system to fuzz is ambiguous.
 */
export function fuzzOptionsOf(
  config: GateConfig,
  path: string,
  system?: string,
  flags: FuzzOptions = {},
): FuzzOptions {
  const fromHere = (name: string): string => systemFromHere(name, dirname(path));
  const configured = config.fuzz?.system ?? (system === undefined ? systemOfTests(config, path) : undefined);
  const chosen = system ?? (configured && fromHere(configured));
  const tests = Object.values(config.tests).filter((each) =>
    [each.system ?? []].flat().some((name) => resolve(fromHere(name)) === resolve(chosen ?? '')),
  );
  const [test] = tests;
  // The tests state what the store guarantees.
  const inherited = defined({
    consistency: test?.consistency,
    allow: test?.allow,
    faultline: test?.faultline,
    without: test?.without,
    image: test?.image,
  });
  const own = { ...config.fuzz, ...flags };
  // The first test says whether the store is replicated. Unlike `sizes`, `nodes` also leaves out the corpus's larger trials.
  const isAlone = test?.nodes === 1 && own.sizes === undefined;
  return {
    ...inherited,
    ...(isAlone ? { nodes: 1 } : nodesOfTests(tests, own)),
    ...defined({
      ...config.fuzz,
      system: chosen,
      for: durationText(config.fuzz?.for),
      trialCpu: durationText(config.fuzz?.trialCpu),
    }),
    corpus: relative('.', resolve(dirname(path), config.fuzz?.corpus ?? defaultCorpus)) || '.',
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
