// Records when each node's log grew, since many processes log without timestamps. log-arrivals.jsonl, next to the log, gets
// a line `[EPOCH_MILLISECONDS, LOG_BYTES]` each time growth is observed.

import { appendFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { arrivalsFile } from '../../../facts/node-logs.ts';

const everyMs = 100;

/** `pauseMs` may lengthen the time until the next look. */
export function watchLogs(files: readonly string[], pauseMs = (ms: number): number => ms): Disposable {
  const sizes = new Map(files.map((file) => [file, 0]));
  const look = () => {
    for (const [file, before] of sizes) {
      const bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
      if (bytes === before) continue;
      sizes.set(file, bytes);
      try {
        appendFileSync(join(dirname(file), arrivalsFile), `[${Date.now()},${bytes}]\n`);
      } catch {
        // Without it, lines that have no time are not shown beside violations.
        sizes.delete(file);
      }
    }
  };
  const lookLater = (): NodeJS.Timeout =>
    setTimeout(() => {
      look();
      timer = lookLater();
    }, pauseMs(everyMs));
  let timer = lookLater();
  return {
    [Symbol.dispose]() {
      clearTimeout(timer);
      look();
    },
  };
}
