// Shows a campaign's progress on stderr, also while a long trial runs: live on a terminal, and now and then in a log.

import { plural } from '../../../checkers/plural.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { nanosPerSecond } from '../../core/time/clock.ts';
import { RunningTasks } from '../../terminal/running-tasks.ts';
import type { StatusLine } from '../../terminal/status-line.ts';
import { isLive } from '../../terminal/terminal.ts';

/** After this long without a finished trial, a log says once what it waits for. It also gets a line each minute. */
const waitSeconds = 10;

interface Totals {
  readonly elapsedMs: number;
  readonly trials: number;
  readonly findings: number;
}

export class CampaignProgress implements Disposable {
  readonly running = new RunningTasks();
  readonly #timer: NodeJS.Timeout;
  readonly #status: StatusLine;
  #isOvertime = false;

  constructor(status: StatusLine, soFar: () => Totals) {
    this.#status = status;
    let [seconds, quietSeconds, trials] = [0, 0, 0];
    let lastWait = '';
    this.#timer = setInterval(() => {
      const totals = soFar();
      seconds++;
      quietSeconds = totals.trials === trials ? quietSeconds + 1 : 0;
      trials = totals.trials;
      const text = this.#text(totals);
      const wait = text.replaceAll(/\d+[hms] ?/g, '');
      const isNewWait = quietSeconds >= waitSeconds && wait !== lastWait;
      if (!isLive(process.stderr) && !isNewWait && seconds < 60) return;
      [seconds, quietSeconds, lastWait] = [0, 0, wait];
      status.show(text);
    }, 1_000).unref();
  }

  /** Says why the campaign takes longer than its time. A terminal has room only for the fact. */
  readonly explain = (why: string): void => {
    this.#isOvertime = isLive(process.stderr);
    this.#status.show(why);
  };

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #text({ elapsedMs, trials, findings }: Totals): string {
    const overtime = this.#isOvertime ? ', extended for a verdict' : '';
    return this.running.after(
      `${wholeSeconds(elapsedMs)}: ${plural(trials, 'trial')}, ${plural(findings, 'finding')}${overtime}`,
    );
  }
}

function wholeSeconds(ms: number): string {
  return durationText(Math.round(ms / 1_000) * nanosPerSecond);
}
