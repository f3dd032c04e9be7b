// If no two operations overlap and all have a result, there is only one order to try.

import type { Algorithm } from './algorithm.ts';
import { directAlgorithm } from './direct-algorithm.ts';
import { replayOf } from './verify.ts';

export const sequentialOrder: Algorithm = directAlgorithm({
  name: 'sequential',
  applies: (subhistory) =>
    subhistory
      .operations()
      .every(({ completedAt }, row, all) => completedAt < (all[row + 1]?.invokedAt ?? Infinity)),
  orderAt(subhistory, end, poll) {
    const replay = replayOf(subhistory);
    let row = 0;
    for (; row < subhistory.size && replay.completedAt(row) <= end; row++) {
      poll();
      if (!replay.step(row)) return replay.completedAt(row);
    }
    return Int32Array.from({ length: row }, (_, index) => index);
  },
});
