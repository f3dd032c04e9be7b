// Gets a store's measurement from the corpus, or else from its first trial, and saves it there.

import type { System } from '../../../core/system.ts';
import { missingVerdict } from '../trial-checklist.ts';
import { type Measurement, measureStore } from './measure-store.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { firstTest, type OpeningTest } from './opening/opening-tests.ts';
import { RememberedProbe } from './remembered-probe.ts';
import type { StoreTrial } from './store-trial.ts';

interface Measuring {
  readonly search: OpeningSearch;
  readonly system: System;
  /** Undefined if the store must be measured each time. */
  readonly corpus: string | undefined;
  /** What else decides the store's timing, such as the IDs of its images. */
  readonly inputs: readonly string[];
  readonly run: (test: OpeningTest) => Promise<StoreTrial>;
  readonly signal: AbortSignal;
  readonly say: (text: string) => void;
}

/** A recalled measurement has no trial. */
export async function recallOrMeasure(
  measuring: Measuring,
): Promise<Measurement | (Pick<Measurement, 'measured'> & { readonly trial?: undefined })> {
  const { search, system, corpus, inputs, run, signal, say } = measuring;
  const memory =
    corpus === undefined
      ? undefined
      : await RememberedProbe.of(firstTest(search).config, corpus, process.cwd(), inputs);
  const recalled = await memory?.recall();
  if (recalled !== undefined) {
    say(`the store has not changed since it was measured (${memory?.path})`);
    return { measured: recalled };
  }
  say('measuring the store with the first trial');
  const measurement = await measureStore(search, system, run);
  const { measured, trial, isPatient } = measurement;
  const { timing } = measured;
  // With a recalled measurement, the next campaign runs the usual first trial, which must then reach a verdict.
  if (timing !== undefined && !isPatient && !signal.aborted && missingVerdict(trial.line) === undefined)
    await memory?.save({ ...measured, timing }, trial.programs ?? []);
  return measurement;
}
