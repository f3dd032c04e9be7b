// The progress of a gate on stderr: a line for each cell, and on a terminal a last line that counts the time.

import { plural } from '../../../reports/text/safe-text.ts';
import { durationText } from '../../plan/duration.ts';
import { StatusLine } from '../../terminal/status-line.ts';
import { type CellOutcome, stateNames } from './conclude-gate.ts';
import { cellName } from './reports/cell-groups.ts';

export function gateProgress(cells: number, folder: string) {
  const begun = performance.now();
  const line = new StatusLine();
  let finished = 0;
  line.print(`${plural(cells, 'test')}; results in ${folder}`);
  const timer = setInterval(() => {
    const seconds = Math.floor((performance.now() - begun) / 1000);
    line.wait(`${plural(finished, 'test')} finished, ${durationText(seconds * 1000)}`);
  }, 1000);
  return {
    say: (text: string) => line.print(text),
    cell({ cell, state, attempt }: CellOutcome, done: number, all: number) {
      finished++;
      const seconds = ((attempt?.ms ?? 0) / 1000).toFixed(1);
      line.print(
        `${String(done).padStart(String(all).length)}/${all}  ${stateNames[state]}: ${cellName(cell)} (${seconds} s)`,
      );
    },
    end() {
      clearInterval(timer);
      line.clear();
    },
  };
}
