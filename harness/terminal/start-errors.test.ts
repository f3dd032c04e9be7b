import { expect, it } from 'vitest';
import { StartErrors } from './start-errors.ts';

it('shows the latest error of a node that has failed for two seconds, until it is ready', () => {
  let now = 500;
  const errors = new StartErrors(() => now);
  errors.set('n1', 'nothing is listening on port 80');
  errors.set('n2', 'nothing is listening on port 81');
  now += 1_999;
  expect(errors.shown).toBeUndefined();
  now += 1;
  errors.set('n1', 'write: HTTP 404');
  expect(errors.shown).toBe('n1: write: HTTP 404');
  errors.set('n1', undefined);
  expect(errors.shown).toBe('n2: nothing is listening on port 81');
  errors.set('n2', undefined);
  expect(errors.shown).toBeUndefined();
});
