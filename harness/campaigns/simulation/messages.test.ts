import { expect, it } from 'vitest';
import { type Message, messagesIn } from './messages.ts';

async function* lines(text: string) {
  yield* text.trim().split(/\n\s*/);
}

it('reads the messages between nodes, with their text, and not those of clients', async () => {
  const calls = lines(`
    1000.5 n1 connects to n2:7000 as connection 1
    1000.6 controller connects to n1:7000 as connection 2
    2000.100000 connection 2: controller sends 80 bytes bb
    2000.200000 n1/2.0 write
    2000.300000 connection 1: n1 sends 40 bytes cc
    2000.300000 text POST /append HTTP/1.1\\nHost: n2:7000\\n\\n{"term":3}
    2000.500000 connection 1: n2 sends 12 bytes dd
    2000.500000 text granted 3\\n
  `);
  const ms = 1_000_000;
  const found: Message[] = [];
  for await (const message of messagesIn(calls, ['n1', 'n2'], 1000)) found.push(message);
  expect(found.map(({ from, to, bytes }) => `${from} ${to} ${bytes}`)).toEqual(['n1 n2 40', 'n2 n1 12']);
  expect(found.map(({ text }) => text)).toEqual(['POST /append {"term":3}', 'granted 3']);
  expect(found[0]?.at).toBeCloseTo(1000.3 * ms, -3);
});
