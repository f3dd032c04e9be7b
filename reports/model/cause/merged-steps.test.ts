import { expect, it } from 'vitest';
import type { Step } from '../../../harness/run-directory/explanation.ts';
import { mergedSteps } from './merged-steps.ts';

const step = (time: number, text: string, more: Partial<Step>): Step => ({
  time,
  text,
  kind: 'message',
  ...more,
});

it('merges the operations by time, and keeps only requests, replies, certain and named steps in the diagram', () => {
  const named = step(3, 'write', { kind: 'disk', from: 'n1', isUncertain: true });
  const write = [
    step(1, 'put', { to: 'n1' }),
    step(2, 'heartbeat', { from: 'n1', to: 'n2', isUncertain: true }),
    named,
    step(5, 'ok', { from: 'n1', isUncertain: true }),
    step(6, 'power loss drops the log', { kind: 'failure', from: 'n1' }),
  ];
  const read = [step(1, 'get', { to: 'n1' }), step(6, 'power loss', { kind: 'failure', from: 'n1' })];
  const diagrams = [
    { title: 'Operation 4 (write)', operation: 4, notes: [], steps: write },
    { title: 'Operation 9 (read)', operation: 9, notes: [], steps: read },
  ];
  const merged = mergedSteps({ diagrams, highlights: [{ text: '', step: named }], gaps: [] });
  expect(merged.map((each) => [each.step.text, each.operations.join(), each.isEssential])).toEqual([
    ['put', '4', true],
    ['get', '9', true],
    ['heartbeat', '4', false],
    ['write', '4', true],
    ['ok', '4', true],
    ['power loss drops the log', '4,9', true],
  ]);
});
