// Of all messages, the report shows those that carry the value of the violation, until they have arrived.

import { expect, it } from 'vitest';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { RelevantMessages } from './relevant-messages.ts';

it('keeps what carries the wrong element, up to its first arrival on each link', () => {
  const found = {
    evidence: { kind: 'elements', elements: [{ element: 7 }] },
    from: 10,
    to: 100,
    operations: [],
  };
  const relevant = new RelevantMessages({ result: { counterexamples: [found] } } as unknown as TestRun);
  const offer = (time: number, to: string, body: object, arrived?: number) =>
    relevant.offer(
      { from: 'n0', to, time, text: `${time}`, ...(arrived !== undefined && { arrived }) },
      body as never,
    );
  offer(5, 'n1', { message: 7 });
  offer(20, 'n1', { message: 8, msg_id: 7 });
  offer(30, 'n1', { message: 7 });
  offer(40, 'n1', { messages: [1, 7] }, 41);
  offer(50, 'n1', { messages: [1, 7] }, 51);
  offer(60, 'n2', { data: { 7: true } });
  expect(relevant.kept.map(({ text }) => text)).toEqual(['30', '40', '60']);
});
