import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { afterEach, expect, test, vi } from 'vitest';
import { identityOf } from '../../../harness/core/process/os-process.ts';
import { scriptPath } from '../../../harness/core/process/script-path.ts';
import { maskSecrets } from '../../../harness/core/secrets/known-secrets.ts';
import type { Client } from '../../../harness/core/system.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { StoreNode } from '../adapter.ts';
import { openStoreClient } from './adapter-client.ts';
import { ClientPool, withClientProcess } from './client-pool.ts';
import { ClientProcess, ClientProcessError } from './client-process.ts';

const program = `
let value = null;
require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { f, value: given } = JSON.parse(line);
  if (f === 'write' && given === 7) return console.log('seven?');
  if (f === 'write' && given === 8) { console.error('Error: eight'); process.exit(3); }
  if (f === 'write' && given === 9) return console.log('{"type":"fail","error":"too large"}');
  if (f === 'write') value = given;
  if (f === 'cas') return console.log(JSON.stringify({ type: 'ok', value: given[0] === value }));
  console.log(JSON.stringify({ type: 'ok', value }));
});`;
const { signal } = new AbortController();
const opened: Client[] = [];
afterEach(() => Promise.all(opened.splice(0).map((client) => client.close())));

async function open(argv: readonly string[] = [process.execPath, '-e', program]): Promise<Client> {
  const store = withClientProcess({ name: 's', start: () => ['s'], client: () => argv });
  const client = await openStoreClient(store, {} as StoreNode, realTime, signal);
  opened.push(client);
  return client;
}

test('the secrets that a client inherits are masked', async () => {
  vi.stubEnv('SHELL_TOKEN', 'inherited-by-client');
  vi.stubEnv('USER', 'student2027');
  await open();
  vi.unstubAllEnvs();
  expect(maskSecrets('student2027 has inherited-by-client')).toBe('student2027 has ***');
});

test('a client program answers calls with lines', async () => {
  const client = await open();
  expect(await client.invoke({ f: 'read', key: 'k' }, signal)).toEqual({ type: 'ok' });
  expect(await client.invoke({ f: 'write', key: 'k', value: 1 }, signal)).toMatchObject({ type: 'ok' });
  expect(await client.invoke({ f: 'read', key: 'k' }, signal)).toEqual({ type: 'ok', value: 1 });
  const refused = { type: 'fail', error: { code: 'refused', message: 'too large' } };
  expect(await client.invoke({ f: 'write', key: 'k', value: 9 }, signal)).toEqual(refused);
  expect(client.isSpent).toBe(false);
});

test.each([
  [7, 'replied to write with seven?; expected a line such as {"type":"ok","value":1}'],
  [8, 'exited with code 3: Error: eight'],
])(
  'after nonsense or its end the outcome is unknown, and the client is replaced (%i)',
  async (value, reason) => {
    const client = await open();
    expect(await client.invoke({ f: 'write', key: 'k', value }, signal)).toMatchObject({
      type: 'info',
      error: { message: expect.stringContaining(reason) },
    });
    expect(client.isSpent).toBe(true);
  },
);

const answersItsNumber = `
require('readline').createInterface({ input: process.stdin }).on('line', () => {
  console.log(JSON.stringify({ type: 'info', error: 'process ' + process.pid }));
});`;

test('a program continues after an unknown outcome, unless only such follow for a second', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
  const argv = [process.execPath, '-e', answersItsNumber];
  const store = withClientProcess({ name: 's', start: () => ['s'], client: () => argv });
  const numbers: unknown[] = [];
  for (const passed of [0, 600, 600]) {
    vi.advanceTimersByTime(passed);
    const client = await openStoreClient(store, {} as StoreNode, realTime, signal);
    opened.push(client);
    numbers.push(await client.invoke({ f: 'write', key: 'k', value: 1 }, signal));
    await client.close();
  }
  vi.useRealTimers();
  expect(numbers[0]).toMatchObject({
    type: 'info',
    error: { message: expect.stringMatching(/^process \d+$/) },
  });
  expect(numbers[1]).toEqual(numbers[0]);
  expect(numbers[2]).not.toEqual(numbers[0]);
});

test('a process whose call timed out takes no other call until it has answered, and is then reused', async () => {
  const answersOnSignal = `
    const answer = () => console.log(JSON.stringify({ type: 'ok', value: process.pid }));
    process.on('SIGUSR2', answer);
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => line.includes('slow') || answer());`;
  const pool = new ClientPool({
    name: 's',
    start: () => ['s'],
    client: () => [process.execPath, '-e', answersOnSignal],
  });
  const read = (key: string) => ({ object: 'register', f: 'read', key, value: undefined });
  const first = pool.take({} as StoreNode);
  const pid = await first.ask(read('k'));
  const late = first.ask(read('slow'));
  pool.release(first);
  const second = pool.take({} as StoreNode);
  second.close();
  expect(second).not.toBe(first);
  process.kill(Number(pid), 'SIGUSR2');
  await late;
  expect(pool.take({} as StoreNode)).toBe(first);
  first.close();
});

test('a program that waits for the next client ends with this process, even if it ignores the end of its input', async () => {
  const stubborn = `setInterval(() => {}, 1000); ${answersItsNumber}`;
  const script = `
    const { withClientProcess } = await import(process.argv[1]);
    const client = () => [process.execPath, '-e', process.argv[2]];
    const store = withClientProcess({ name: 's', start: () => ['s'], client });
    const program = store.connect({});
    const { message } = await store.objects.register.write(program, { f: 'write' }).catch((error) => error);
    store.disconnect(program);
    process.stdout.write(message, () => process.exit());`;
  const compiled = pathToFileURL(scriptPath('cluster/adapter/clients/client-pool.ts')).href;
  const { stdout } = await execa(process.execPath, ['--input-type=module', '-e', script, compiled, stubborn]);
  const pid = Number(/^process (\d+)$/.exec(stdout)?.[1]);
  expect(pid).toBeGreaterThan(0);
  await expect.poll(() => identityOf(pid)).toBeUndefined();
});

test('a program that does not exist is named', async () => {
  const client = await open(['/no/such-client']);
  expect(await client.invoke({ f: 'read', key: 'k' }, signal)).toMatchObject({
    type: 'fail',
    error: { message: expect.stringContaining('cannot start /no/such-client') },
  });
});

test.each([
  ["ModuleNotFoundError: No module named 'mysql.connector'", true],
  ['ConnectionRefusedError: [Errno 111] Connection refused', false],
])(
  'an end before the first answer is a bug unless the cluster was not ready: %s',
  async (words, isUserBug) => {
    const dead = new ClientProcess(['sh', '-c', 'echo "$0" >&2; exit 1', words]);
    const error: unknown = await dead
      .ask({ object: 'register', f: 'read', key: 'k', value: null })
      .catch((e) => e);
    expect(String(error)).toContain(`sh -c exited with code 1: ${words}`);
    expect(error instanceof ClientProcessError).toBe(isUserBug);
  },
);
