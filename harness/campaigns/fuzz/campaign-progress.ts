// Shows a campaign's progress on stderr, also while a long trial runs: live on a terminal, and now and then in a log.

import { plural } from '../../../checkers/plural.ts';
import { formatDurationMs } from '../../plan/flags/duration.ts';
import type { StatusLine } from '../../terminal/status-line.ts';
import { isLive } from '../../terminal/terminal.ts';

const logEverySeconds = 15;
/** A trial is named once it has run this long. */
const longTrialMs = 10_000;

interface Totals {
  readonly elapsedMs: number;
  readonly trials: number;
  readonly findings: number;
}

export class CampaignProgress implements Disposable {
  readonly #running = new Set<{ readonly seed: number; readonly begunMs: number }>();
  readonly #timer: NodeJS.Timeout;

  constructor(status: StatusLine, soFar: () => Totals) {
    let seconds = 0;
    this.#timer = setInterval(() => {
      seconds++;
      if (isLive(process.stderr) || seconds % logEverySeconds === 0) status.show(this.#text(soFar()));
    }, 1_000).unref();
  }

  /** Counts the trial as running until the result is disposed of. */
  readonly onStart = (seed: number): Disposable => {
    const trial = { seed, begunMs: performance.now() };
    this.#running.add(trial);
    return { [Symbol.dispose]: () => void this.#running.delete(trial) };
  };

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #text({ elapsedMs, trials, findings }: Totals): string {
    const [oldest] = this.#running;
    const runningMs = oldest === undefined ? 0 : performance.now() - oldest.begunMs;
    const long =
      runningMs < longTrialMs ? '' : `; seed ${oldest?.seed} has run for ${wholeSeconds(runningMs)}`;
    return `${wholeSeconds(elapsedMs)}: ${plural(trials, 'trial')}, ${plural(findings, 'finding')}${long}`;
  }
}

function wholeSeconds(ms: number): string {
  return formatDurationMs(Math.round(ms / 1000) * 1000);
}
