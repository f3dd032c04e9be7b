// Prints a gate's progress to stderr: one line per test. A terminal has a live status line, and keeps only those that are not valid.

import { join } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { formatDurationMs } from '../../plan/flags/duration.ts';
import { readActivity } from '../../terminal/activity-file.ts';
import { heartbeat } from '../../terminal/heartbeat.ts';
import { RunningTasks } from '../../terminal/running-tasks.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { stateNames } from './conclude-gate.ts';
import type { TestCase } from './gate.ts';
import { testName } from './reports/test-groups.ts';
import { type TestOutcome } from './test-outcome.ts';

export function gateProgress(tests: number, hasCampaign: boolean, directory: string) {
  const begun = performance.now();
  const line = new StatusLine();
  const running = new RunningTasks();
  let finished = 0;
  const textAt = (elapsed: string): string =>
    running.after(`${plural(finished, 'test')} finished, ${elapsed}`);
  if (tests > 0)
    line.print(`${plural(tests, 'test')}${hasCampaign ? ', then fuzzing' : ''}; results in ${directory}`);
  const timer = setInterval(() => {
    const seconds = Math.floor((performance.now() - begun) / 1000);
    line.wait(textAt(formatDurationMs(seconds * 1000)));
  }, 1000);
  const beat = heartbeat((elapsed) => line.show(textAt(elapsed)));
  return {
    say: (text: string) => line.print(text),
    testStarted: (testCase: TestCase): Disposable =>
      running.add(testName(testCase), () => readActivity(join(directory, testCase.name, 'latest'))),
    testNoted: (testCase: TestCase, text: string) => line.print(`${testName(testCase)}: ${text}`),
    testEnded({ testCase, state, attempt }: TestOutcome, done: number, all: number) {
      finished++;
      beat.postpone();
      const seconds = ((attempt?.ms ?? 0) / 1000).toFixed(1);
      const text = `${String(done).padStart(String(all).length)}/${all}  ${stateNames[state]}: ${testName(testCase)} (${seconds} s)`;
      if (state === 'valid') line.show(text);
      else line.print(text);
    },
    end() {
      clearInterval(timer);
      beat[Symbol.dispose]();
      line.clear();
    },
  };
}
