// `faultline test … --repeat 20`: how often the test finds a violation.

import { sentenceParts } from '../../../reports/model/verdict/sentence-parts.ts';
import { safeLine } from '../../../reports/text/safe-text.ts';
import { exitCodeOf } from '../../core/exit-codes.ts';
import { parseSavedConfig, without } from '../../plan/config/saved-config.ts';
import { toConfirmedArgv } from '../../plan/flags/config-command.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import type { TestArguments } from '../../plan/flags/test-options.ts';
import type { PlannedTest } from '../../plan/plan-config.ts';
import { createSeriesDirectory } from '../../run-directory/series-directory.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { print, printJson } from '../../terminal/runnable-commands.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { type Gate, gateFormat } from './gate.ts';
import { printedGate } from './gate-directory.ts';
import { repetitionSummary, seedOfRound, testCaseWithSeed } from './repeated-test.ts';
import { runGate } from './run-gate.ts';

export async function repeatTest(args: TestArguments, { plan, recording }: PlannedTest): Promise<number> {
  const runs = integerInRange('repeat', args.repeat ?? 1, 1, 10_000);
  const startedAt = new Date();
  const directory = await createSeriesDirectory(args.out, 'repeat', startedAt);
  const isSeedChosen = args.seed !== undefined || recording !== undefined;
  const digits = String(runs).length;
  const argv = toConfirmedArgv(without(parseSavedConfig(plan.summary.config), 'seed'));
  const gate: Gate = {
    format: gateFormat,
    startedAt: startedAt.toISOString(),
    cells: Array.from({ length: runs }, (_, i) =>
      testCaseWithSeed(
        `run-${String(i + 1).padStart(digits, '0')}`,
        argv,
        plan.summary,
        seedOfRound(plan.summary, i, isSeedChosen),
      ),
    ),
    isRepetition: true,
    policy: {},
    results: {},
  };
  const status = new StatusLine();
  status.print(`${runs} runs in ${directory}`);
  using interruption = onInterrupt(status.print, () => {}, 'stopping the current run');
  const verdict = await runGate(gate, directory, {
    budgetMs: Number.POSITIVE_INFINITY,
    retries: 0,
    untilFailure: false,
    signal: interruption.signal,
    onNote: (_, text) => status.show(text),
    onTestEnd({ attempt }, done) {
      const { word, claim } = sentenceParts(attempt ?? { sentence: '', reason: '' });
      const seconds = ((attempt?.ms ?? 0) / 1000).toFixed(1);
      status.print(`${String(done).padStart(digits)}/${runs}  ${word}${claim} (${seconds} s)`);
    },
  });
  if (args.json) printJson(printedGate(directory));
  else print(`${safeLine(repetitionSummary(verdict.tests))}\nReport: ${directory}/report.html`);
  return exitCodeOf(verdict.conclusion, interruption.by());
}
