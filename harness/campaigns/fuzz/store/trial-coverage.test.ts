import { expect, it } from 'vitest';
import { met } from '../../../../checkers/checklist.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import type { TrialLine } from '../trial-line.ts';
import { withNamedTargets } from './trial-coverage.ts';

it('counts a fault on an idle service only if the user named that service', () => {
  const checklist = [met({ kind: 'target', name: 'kill:standby' }, 'took effect', oneRun)];
  const line = { unusedFaults: ['kill', 'pause'], checklist } as unknown as TrialLine;
  expect(withNamedTargets(line, ['kill:standby', 'pause']).unusedFaults).toEqual(['pause']);
  expect(withNamedTargets(line, ['kill', 'pause']).unusedFaults).toEqual(['kill', 'pause']);
});
