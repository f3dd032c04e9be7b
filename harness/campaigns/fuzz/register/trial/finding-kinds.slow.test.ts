// Failures of the harness and endless events. The other kinds are covered by the kept mutants (harness/bench/mutant-board).

import { describe, expect, it } from 'vitest';
import { mutantNamed } from '../../../../../cluster/built-in/mutants/catalogue.ts';
import { findingsOfMutant } from './findings-of-mutant.ts';
import { runTrial } from './run-trial.ts';
import { drawTrial } from './trial.ts';

const timeoutMs = 240_000;

const trial = { ...drawTrial(1, mutantNamed('no-noop')), timeLimitMs: 4_000 };

describe('a finding', () => {
  it(
    'of the kind harness is not attributed to a mutant',
    async () => {
      const result = await runTrial(trial, {
        onWorld: ({ time }) => {
          time.at(2_000_000, () => {
            throw new Error('the harness is at fault');
          });
        },
      });
      expect(result.findings.map(({ kind }) => kind)).toEqual(['harness']);
      expect(await findingsOfMutant(trial, async () => result.findings)).toEqual([]);
    },
    timeoutMs,
  );

  it(
    'of the kind storm is reported for events that never stop',
    async () => {
      const { findings } = await runTrial(trial, {
        onWorld({ time }) {
          const breed = (): void => void time.after(1, breed);
          time.at(2_000_000, breed);
        },
      });
      expect(findings.map(({ kind }) => kind)).toEqual(['storm']);
    },
    timeoutMs,
  );
});
