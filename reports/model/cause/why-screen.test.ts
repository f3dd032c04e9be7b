import { expect, it } from 'vitest';
import { renderAnswer, type WhyAnswer } from './why-screen.ts';

const answer: WhyAnswer = {
  heading: 'The smallest failing run:',
  steps: ['write 1 at n1', 'read nothing at n1'],
  outcome: 'a stale read',
  notes: ['No fault is needed.'],
  evidence: [{ text: 'Possible cause (a guess): a cache.', items: ['  in get'] }],
  footer: ['Next:    faultline keep'],
};
const items = Array.from({ length: 30 }, (_, index) => `  line ${index + 1}`);

it('numbers the steps below a heading, and ends with the next command', () => {
  expect(renderAnswer(answer, 80).split('\n')).toEqual([
    'The smallest failing run:',
    '  1. Write 1 at n1.',
    '  2. Read nothing at n1.',
    'Result: a stale read.',
    '',
    'No fault is needed.',
    '',
    'Possible cause (a guess): a cache.',
    '  in get',
    '',
    'Next:    faultline keep',
  ]);
});

it('fills the screen with the start of a stack, or the end of a log', () => {
  const linesWith = (first: WhyAnswer['evidence'][number]) =>
    renderAnswer({ ...answer, evidence: [first, { text: 'Less telling.', items: [] }] }, 80).split('\n');
  const [stack, log] = [
    linesWith({ text: 'Stack:', items }),
    linesWith({ text: 'Log:', items, endsWithCause: true }),
  ];
  expect(stack.slice(7, -2)).toEqual(['Stack:', ...items.slice(0, 12)]);
  expect(log.slice(7, -2)).toEqual(['Log:', '  …', ...items.slice(-11)]);
  expect([stack.length, log.length]).toEqual([22, 22]);
});

it('keeps the most telling evidence if the steps fill the screen', () => {
  expect(renderAnswer({ ...answer, steps: items }, 80)).toContain('a cache.\n  in get');
});
