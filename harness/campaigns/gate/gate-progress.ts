// Shows a gate while it runs: a row for each test that has ended, and on stderr what it is waiting for.

import { join } from 'node:path';
import { plural } from '../../../checkers/plural.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { rowText } from '../../../reports/document/plain-text.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { readActivity } from '../../terminal/activity-file.ts';
import { heartbeat } from '../../terminal/heartbeat.ts';
import { RunningTasks } from '../../terminal/running-tasks.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { isLive } from '../../terminal/terminal.ts';
import { today } from '../runner/expected-violations.ts';
import { shardOf } from './conclude-gate.ts';
import type { Gate, TestCase } from './gate.ts';
import { rowIdOf } from './listed-tests.ts';
import { testName } from './reports/test-names.ts';
import { testRows } from './reports/test-rows.ts';
import { pendingTests } from './run-gate.ts';
import { type TestOutcome, testOutcome } from './test-outcome.ts';

/** `printRow` gets the rows, unless they belong on stderr too. */
export function gateProgress(gate: Gate, directory: string, printRow?: (text: string) => void) {
  const begun = performance.now();
  const line = new StatusLine();
  const running = new RunningTasks();
  const place = { directory, today: today() };
  const tests = new Map(shardOf(gate).map((each) => [each.name, testOutcome(each, gate, place.today)]));
  const pending = new Set(pendingTests(gate).map(({ name }) => name));
  const planned = testRows([...tests.values()], place);
  const printed = new Set<string>();
  const activityOf = ({ name }: TestCase): string | undefined =>
    readActivity(join(directory, name, 'latest'));
  /** What holds up the start of a test. A terminal shows it until that test moves on. */
  let holdUp: { readonly text: string; readonly isOver: () => boolean } | undefined;
  const textAt = (elapsed: string): string => {
    const open = [...tests.values()].filter(({ testCase }) => pending.has(testCase.name));
    const finished = planned.filter(
      ({ id }) => printed.has(id) || open.every(({ testCase }) => rowIdOf(testCase) !== id),
    );
    const totals = `${finished.length} of ${plural(planned.length, 'test')} finished, ${elapsed}`;
    if (holdUp?.isOver()) holdUp = undefined;
    return holdUp === undefined ? running.after(totals) : `${totals}; ${holdUp.text}`;
  };
  if (tests.size > 0)
    line.show(
      `${plural(planned.length, 'test')}${gate.fuzz ? ', then fuzzing' : ''}; results in ${directory}`,
    );
  const timer = setInterval(() => {
    const seconds = Math.floor((performance.now() - begun) / 1000);
    line.wait(textAt(durationText(seconds * nanosPerSecond)));
  }, 1000);
  const beat = heartbeat((elapsed) => line.show(textAt(elapsed)));
  return {
    say: (text: string) => line.print(text),
    testStarted: (testCase: TestCase): Disposable =>
      running.add(testName(testCase), () => activityOf(testCase)),
    testNoted(this: void, testCase: TestCase, text: string) {
      if (!isLive(process.stderr)) return line.print(`${testName(testCase)}: ${text}`);
      const activity = activityOf(testCase);
      holdUp = { text, isOver: () => !pending.has(testCase.name) || activityOf(testCase) !== activity };
    },
    testEnded(this: void, test: TestOutcome) {
      tests.set(test.testCase.name, test);
      pending.delete(test.testCase.name);
      const group = [...tests.values()].filter(
        ({ testCase }) => rowIdOf(testCase) === rowIdOf(test.testCase),
      );
      const [row] = testRows(group, place);
      // One failure decides a saved finding.
      const isOpen = test.state !== 'violation' && group.some(({ testCase }) => pending.has(testCase.name));
      if (row === undefined || isOpen || printed.has(row.id)) return;
      printed.add(row.id);
      beat.postpone();
      line.clear();
      for (const text of rowText(row, planned).split('\n')) (printRow ?? line.print)(text);
    },
    /** The ids of the rows so far. */
    printed,
    end() {
      clearInterval(timer);
      beat[Symbol.dispose]();
      line.clear();
    },
  };
}
