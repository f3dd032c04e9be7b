import { expect, it } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import { Stream } from '../../../harness/core/random.ts';
import { MessageNetwork } from '../../../harness/environments/messages/message-network.ts';
import { broadcastCalls } from './message-calls.ts';
import { MessageConnection, messageClient } from './message-client.ts';

async function readAnsweredWith(messages: Json) {
  const connection = new MessageConnection(new MessageNetwork({ latencyMs: 0, stream: Stream.of(1) }), 'n0');
  connection.ask = async () => ({ type: 'read_ok', messages });
  return messageClient(connection, broadcastCalls, () => 0).invoke(
    { f: 'read' },
    new AbortController().signal,
  );
}

it('reads null as an empty list, and accepts no other value in place of a list', async () => {
  expect(await readAnsweredWith(null)).toEqual({ type: 'ok', value: [] });
  expect(await readAnsweredWith(0)).not.toMatchObject({ type: 'ok' });
});
