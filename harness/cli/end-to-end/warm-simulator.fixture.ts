// Simulates a store from the process of the test, with a controller that stays alive between runs. That saves two cold starts of
// Faultline, which are most of the CPU time of a short run. For tests whose subject is neither the command's process nor a cold start.

import { cp, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { simulatedTest } from '../../campaigns/simulation/simulated-test.ts';
import { parseArgs } from '../../plan/flags/parse-args.ts';
import { testSyntax } from '../../plan/flags/test-options.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { configFromFlags } from '../../plan/settings/config-flags.ts';
import { reloadUserFiles } from '../../plan/user-files/user-file.ts';
import { stopWarmSimulators } from '../../simulator/warm-simulators.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { type Printed, printedBy } from './tool-in-process.fixture.ts';

export interface WarmWorkplace extends Workplace {
  /** Does what `faultline test ARGUMENTS --env sim` does, and splits the arguments at spaces. */
  simulate(line: string): Promise<Printed>;
  /** Writes `adapter.mjs`. It may change between runs, but the modules that it imports are loaded only once. */
  writeAdapter(text: string): Promise<void>;
}

/** Copies the files of `store`, a directory in testdata/ or an absolute path. */
export async function warmWorkplace(store?: string): Promise<WarmWorkplace> {
  const place = await workplace();
  if (store !== undefined)
    await cp(resolve(import.meta.dirname, 'testdata', store), place.path, { recursive: true });
  return {
    ...place,
    simulate: (line) => simulateIn(place.path, line),
    writeAdapter: (text) => writeFile(join(place.path, 'adapter.mjs'), text),
    async [Symbol.asyncDispose]() {
      await stopWarmSimulators();
      await place[Symbol.asyncDispose]();
    },
  };
}

/** As `WarmWorkplace.simulate`. Call `stopWarmSimulators` after the last run. */
export function simulateIn(directory: string, line: string): Promise<Printed> {
  return printedBy(directory, async () => {
    reloadUserFiles();
    const args = parseArgs(testSyntax, [...line.split(' '), '--env', 'sim']);
    return simulatedTest(args, await planConfig(configFromFlags(args)), { repeats: true, isWarm: true });
  });
}
