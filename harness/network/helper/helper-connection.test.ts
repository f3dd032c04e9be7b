import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { EnvironmentError } from '../../core/errors.ts';
import { HelperConnection } from './helper-connection.ts';

const hello = { addresses: ['10.0.0.1'], lacks: {} };

/** A helper that replies with the result of `answer`. */
function helper(answer: (ask: { kind: string }) => object | undefined) {
  const stdin = new PassThrough();
  const stdout = new PassThrough();
  createInterface({ input: stdin }).on('line', (line) => {
    const { id, ask } = JSON.parse(line) as { id: number; ask: { kind: string } };
    const said = ask.kind === 'hello' ? { result: hello } : answer(ask);
    if (said !== undefined) stdout.write(`${JSON.stringify({ id, ...said })}\n`);
  });
  const lost: string[] = [];
  const opened = HelperConnection.open('n1', { stdin, stdout }, (reason) => lost.push(reason), {
    v4: '10.0.0.1',
  });
  return { opened, lost, stdin, stdout };
}

test('a request resolves with its reply', async () => {
  const { opened } = helper(() => ({ result: { 'n2→n1': 3 } }));
  const connection = await opened;
  expect(connection.hello.addresses).toEqual(['10.0.0.1']);
  expect(await connection.ask({ kind: 'counters' })).toEqual({ 'n2→n1': 3 });
});

test('an error of the helper becomes an EnvironmentError with the node', async () => {
  const connection = await helper(() => ({ error: { message: 'iptables-restore: no' } })).opened;
  const attempt = connection.ask({ kind: 'counters' });
  await expect(attempt).rejects.toThrow(EnvironmentError);
  await expect(attempt).rejects.toThrow(/^n1's network helper: iptables-restore: no$/);
});

test('a missing reply is an error', async () => {
  const connection = await helper(() => undefined).opened;
  await expect(connection.ask({ kind: 'keep' }, -9_900)).rejects.toThrow(/did not answer "keep" in 100 ms/);
});

test('the loss of a helper is reported once, and all requests fail', async () => {
  const { opened, lost, stdout } = helper(() => undefined);
  const connection = await opened;
  const attempt = connection.ask({ kind: 'counters' });
  stdout.end();
  await expect(attempt).rejects.toThrow(/n1's network helper is gone/);
  await expect(connection.ask({ kind: 'counters' })).rejects.toThrow(/is gone/);
  expect(lost).toHaveLength(1);
});

test('the end of a kept helper is not a loss', async () => {
  const kept = helper(() => ({ result: null }));
  await (await kept.opened).keep();
  kept.stdout.end();
  await once(kept.stdout, 'end');
  expect(kept.lost).toEqual([]);
});
