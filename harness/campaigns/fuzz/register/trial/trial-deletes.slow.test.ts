import { expect, test } from 'vitest';
import { countDeletes } from '../../../../../checkers/objects/register/deleted-keys.ts';
import { runTrial } from './run-trial.ts';
import { drawTrial, type Trial } from './trial.ts';

const trials = Array.from({ length: 100 }, (_, seed) => drawTrial(seed));

test.each([false, true])(
  'a trial reads the keys that it deletes (with sessions: %s)',
  async (hasSessions) => {
    const trial = trials.find(
      ({ hasDeletes, repeating }) => hasDeletes && (repeating !== undefined) === hasSessions,
    );
    const { findings, run } = await runTrial({ ...(trial as Trial), nemesis: [], events: [] });
    expect(findings).toEqual([]);
    expect(countDeletes(run.history).read).toBeGreaterThan(0);
  },
);
