// Reduces a trial of the built-in register to the few calls and faults that it needs, and prints its trace. `faultline why`
// does this for trials.

import { resolve } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { mutantNamed } from '../../../cluster/built-in/mutants/catalogue.ts';
import { wrappedText } from '../../../reports/text/wrap-text.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { exitWith } from '../../core/process/exit-guard.ts';
import { watchSimulatedNodes } from '../../core/stuck-code/watch-stuck-code.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { print } from '../../terminal/runnable-commands.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { readTrial, saveShrunk } from '../fuzz/corpus.ts';
import { NothingSmallerError } from '../fuzz/register/shrink/shrink.ts';
import { shrinkToRule } from '../fuzz/register/shrink/shrink-to-rule.ts';
import { featureTrace } from '../fuzz/register/trace/feature-trace.ts';
import { trialTrace } from '../fuzz/register/trace/trial-trace.ts';
import { type ExplicitTrial, sizeOf } from '../fuzz/register/trial/explicit-trial.ts';
import { checkFeatureOf } from '../fuzz/register/trial/trial-feature.ts';
import type { WhyResult } from './why-result.ts';

export async function shrinkTrial(path: string, timeoutMs: number): Promise<WhyResult> {
  watchSimulatedNodes();
  const saved = await readTrial(path);
  const failures = await checkFeatureOf(saved.trial);
  for (const each of failures) print(`${featureTrace(each).join('\n')}\n`);
  if (saved.finding.kind === 'feature') {
    const [failure] = failures;
    if (failure === undefined)
      throw new UsageError(`${path}: its feature checks pass now, so there is nothing to explain`);
    return { verdict: 'violation', sentence: failure.sentence, file: resolve(path) };
  }
  // The feature has no part in any other finding, and would slow down every attempt.
  const { feature: _, ...trial } = saved.trial;
  const kept = { ...saved, trial };
  const status = new StatusLine();
  const say = status.print;
  const begun = performance.now();
  const seconds = () => ((performance.now() - begun) / 1_000).toFixed(1);
  let shown = '';
  const interruption = onInterrupt(
    say,
    () => exitWith(exitCodes.interrupted),
    'the smallest trial so far is saved',
  );
  try {
    const shrunk = await shrinkToRule(kept, {
      elapsed: () => (interruption.signal.aborted ? 1 : (performance.now() - begun) / timeoutMs),
      onBetter(what, better, happenedThen) {
        const line = `${sizeText(better, happenedThen, 'operation')} (${what})`;
        // Steps without progress are reported once.
        if (line !== shown) status.show(`${seconds()} s: ${line}`);
        shown = line;
      },
    });
    status.clear();
    const { scenario, happened } = shrunk;
    const file = await saveShrunk(path, shrunk);
    for (const line of await trialTrace(shrunk)) print(line);
    print('');
    const { ledTo } = shrunk;
    if (ledTo !== undefined) {
      const calls = plural(sizeOf(ledTo.scenario).operations, 'client operation');
      print(wrappedText(`The original failure needs ${calls}: ${ledTo.finding.summary}`, 120));
    }
    const { mutant } = shrunk.trial;
    if (mutant !== undefined) {
      print(`Injected bug: ${mutant} (${mutantNamed(mutant)?.about ?? 'unknown to this version'})`);
    }
    print(
      `${sizeText(scenario, happened, 'client operation')}, ${scenario.nodes.length} nodes; reduced in ${seconds()} s`,
    );
    print(`Saved as ${file}; for a report, run: faultline replay ${file}`);
    return { verdict: 'violation', sentence: shrunk.finding.summary, file: resolve(file) };
  } catch (error) {
    if (error instanceof NothingSmallerError && !interruption.signal.aborted) {
      say(`${error.message}; showing the whole trial`);
      for (const line of await trialTrace(kept)) print(line);
      return { verdict: 'violation', sentence: error.message, file: resolve(path) };
    }
    // Stopped before anything was removed.
    if (!interruption.signal.aborted || !(error instanceof UsageError)) throw error;
    const sentence = 'Interrupted before the trial could be reduced.';
    say(sentence);
    return { verdict: 'interrupted', sentence, file: resolve(path) };
  } finally {
    interruption.release();
  }
}

/** Triggered faults are not steps of the scenario, and happened nevertheless. */
function sizeText(scenario: ExplicitTrial, happened: readonly string[], operation: string): string {
  const { faultEvents, operations } = sizeOf(scenario);
  return `${plural(faultEvents + happened.length, 'fault event')}, ${plural(operations, operation)}`;
}
