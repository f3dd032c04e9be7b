import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { withoutAddresses } from './dns-messages.ts';

const typeAaaa = 28;

/** Answers with 10.0.0.1 to 10.0.0.3, or fd00::1 to fd00::3. Only the second record's name is compressed. */
function answer(query: Buffer): Buffer {
  const name = query.subarray(12, query.indexOf(0, 12) + 1);
  const type = query[12 + name.length + 1] ?? 1;
  const prefix: number[] = type === typeAaaa ? [0xfd, ...Array(14).fill(0)] : [10, 0, 0];
  const header = [query[0] ?? 0, query[1] ?? 0, 0x81, 0x80, 0, 1, 0, 3, 0, 0, 0, 0];
  const records = [name, [0xc0, 12], name].flatMap((owner, i) =>
    [...owner].concat([0, type, 0, 1, 0, 0, 2, 88, 0, prefix.length + 1, ...prefix, i + 1]),
  );
  return Buffer.from([...header, ...name, 0, type, 0, 1, ...records]);
}

it.each([
  [[], 'A', ['10.0.0.1', '10.0.0.2', '10.0.0.3']],
  [['10.0.0.1'], 'A', ['10.0.0.2', '10.0.0.3']],
  [['10.0.0.2', '10.0.0.3', '10.0.0.9'], 'A', ['10.0.0.1']],
  [['10.0.0.1', '10.0.0.2', '10.0.0.3'], 'A', 'ENOTFOUND'],
  [['10.0.0.1', 'fd00:0::2'], 'AAAA', ['fd00::1', 'fd00::3']],
  [['fd00::1', 'fd00::2', 'fd00::3'], 'AAAA', 'ENOTFOUND'],
])('without %j, a resolver reads the %s records %j', async (hidden, type, expected) => {
  const server = createSocket('udp4', (query, { port, address }) =>
    server.send(withoutAddresses(answer(query), hidden), port, address),
  );
  onTestFinished(() => void server.close());
  await once(server.bind(0, '127.0.0.1'), 'listening');
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${server.address().port}`]);
  const found = await resolver.resolve('db.shop', type).catch(({ code }: NodeJS.ErrnoException) => code);
  expect(found).toEqual(expected);
});

it('passes on a truncated reply', () => {
  const whole = answer(Buffer.from([...Array(12).fill(1), 2, 100, 98, 0]));
  for (let length = 12; length <= whole.length; length++)
    expect(withoutAddresses(whole.subarray(0, length), ['10.0.0.9'])).toHaveLength(length);
});
