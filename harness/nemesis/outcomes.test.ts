import { expect, it } from 'vitest';
import { joinOutcomes } from './outcomes.ts';

it('a failure names each node once', () => {
  const { reason } = joinOutcomes([
    ['n1', { status: 'failed', reason: 'it is still running' }],
    ['n2', { status: 'failed', reason: 'n2: a command timed out after 10 s' }],
  ]);
  expect(reason).toBe('n1: it is still running; n2: a command timed out after 10 s');
});
