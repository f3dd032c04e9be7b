import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Node } from '../../../core/environment.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import { mergeLogs } from '../../../run-directory/raft/packing/merge-logs.ts';
import { FileSource } from './file-source.ts';
import { raftLogFile } from './files/message-files.ts';

const names = ['n1', 'n2', 'n3'];
const beganMs = Date.parse('2024-05-01T12:00:00Z');
const vote = { term: 3, voteGranted: true };
const line = (members: object): string => `${JSON.stringify({ ...vote, ...members })}\n`;

/** The files are read ten seconds after the start. */
function cluster(raftMessage?: (json: Record<string, unknown>) => unknown, maxItems?: number) {
  const root = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of names) mkdirSync(join(root, name));
  const nodeOf = (name: string) =>
    ({
      name,
      dataDirectory: join(root, name, 'data'),
      logFiles: [join(root, name, 'log.txt')],
    }) as unknown as Node;
  const time = { now: () => 0, wallMs: () => beganMs + 10_000 };
  const role = { nodes: names, system: { raftMessage } } as unknown as RaftRole;
  const source = new FileSource(names.map(nodeOf), [role], time, maxItems);
  time.now = () => 10e9;
  const write = (text: string, node = 'n1', start = 1) =>
    appendFileSync(raftLogFile(nodeOf(node), start), text);
  const transfers = () => [...mergeLogs(source.logs)].filter((event) => event.kind !== 'start');
  const read = async (text: string) => {
    write(text);
    await source.readRest();
    return transfers();
  };
  return { source, write, transfers, read };
}

test.each([
  ['capitals', line({ To: 'n2' }), 'send'],
  ['an empty to', line({ to: '', from: 'n2' }), 'receive'],
  ['a null to', line({ to: null, from: 'n2' }), 'receive'],
  ['itself as the sender', line({ to: 'n2', from: 'n1' }), 'send'],
  ['itself as the receiver', line({ to: 'n1', from: 'n2' }), 'receive'],
  ['a numeric To as well', line({ To: 2, to: 'n2' }), 'send'],
  ['a BOM, CRLF and blank lines', `\uFEFF${line({ to: 'n2' }).trim()}\r\n\r\n\n`, 'send'],
  ['no final newline', line({ to: 'n2' }).trim(), 'send'],
  ['an address beside the message', JSON.stringify({ to: 'n2', msg: { ...vote, To: 2 } }), 'send'],
  ['an address in the message', JSON.stringify({ msg: { ...vote, from: 'n2' } }), 'receive'],
  ['a batch', JSON.stringify([{ ...vote, to: 'n2' }]), 'send'],
  ['messages to itself', line({ to: 'n1' }) + line({ from: 'n1' }) + line({ to: 'n2' }), 'send'],
  ['a long line', line({ padding: 'é'.repeat(3e6), to: 'n2' }), 'send'],
])('a file may have %s', async (_, text, kind) => {
  expect(await cluster().read(text)).toMatchObject([
    { kind, peer: 'n2', message: { type: 'vote-reply', term: 3 } },
  ]);
});

test.each([
  [beganMs + 2_500, 2_500],
  [beganMs / 1e3 + 2.5, 2_500],
  [(beganMs + 2_500) * 1e3, 2_500],
  [`${beganMs + 2_500}000000`, 2_500],
  ['2024-05-01T14:00:02.500250+02:00', 2_500.25],
  [beganMs + 60_000, 10_000],
  [17, 10_000],
  ['noon', 10_000],
])('the time %s is %d ms after the start', async (time, ms) => {
  const [event] = await cluster().read(line({ to: 'n2', Time: time }));
  expect(Number(event?.time) / 1e6).toBeCloseTo(ms);
});

test("a logger's text does not name the message", async () => {
  const text = JSON.stringify({ event: 'sent message to peer', to: 'n2', term: 1, success: true });
  expect(await cluster().read(text)).toMatchObject([{ message: { type: 'append-reply' } }]);
});

test('a half-written line waits for its end, unless the node has restarted', () => {
  const { source, write, transfers } = cluster();
  write(line({ to: 'n2' }).slice(0, 9));
  source.read();
  write(`${line({ to: 'n2' }).slice(9)}{"to":"n`);
  write(line({ to: 'n3' }), 'n1', 2);
  source.read();
  expect(transfers()).toMatchObject([{ peer: 'n2' }, { peer: 'n3' }]);
});

test("raftMessage's peer wins if it names a node, and an unrelated line needs none", async () => {
  const { read } = cluster(({ peer, level }) => (level ? {} : { ...vote, from: `n${String(peer)}` }));
  const text = line({ peer: 2, to: 'n3' }) + line({ level: 'info' }) + line({ to: 'n3' });
  expect(await read(text)).toMatchObject([
    { kind: 'receive', peer: 'n2' },
    { kind: 'send', peer: 'n3' },
  ]);
});

test.each([
  [line({ to: 2, data: 'secret' }), "{ 1: 'n1', 2: 'n2', 3: 'n3' }"],
  [line({ to: 'n1', from: 'secret' }), "'ID of n2': 'n2'"],
  [line({ command: { to: 'n2', data: 'secret' } }), 'add one of them'],
  [JSON.stringify({ msg: { ...vote, To: 2 } }) + '\n', 'to: names[m.msg.To], from: names[m.msg.From]'],
  [line({ from: 'n1', dest: 'n2' }), 'add one of them'],
  ['secret\n', 'not a JSON object'],
  [`{"data":"secret\n${line({ to: 'n2' })}`, 'not a JSON object'],
  [line({ to: 'n2' }).trim().repeat(2), 'not a JSON object'],
  [line({ to: 'n2', throws: 'secret' }), 'raftMessage threw'],
])('%j is unusable, but earlier lines and other files are kept', async (text, advice) => {
  const { read, write, transfers } = cluster(({ throws }) => {
    if (throws) throw new Error('no such type');
  });
  write(line({ to: 'n1' }).repeat(5), 'n3');
  const error = await read(line({ to: 'n2' }) + text).catch(String);
  expect(error).toContain("line 2 of n1's FAULTLINE_RAFT_LOG");
  expect(error).toContain(advice);
  expect(error).not.toContain('secret');
  expect(transfers()).toHaveLength(6);
});

test('the limit leaves each node some messages, even if its clock is ahead', () => {
  const { source, write, transfers } = cluster(undefined, 99);
  for (const node of ['n1', 'n2']) write(line({ to: 'n3', time: beganMs }).repeat(200), node);
  write(line({ to: 'n1', time: beganMs + 5_000 }).repeat(200), 'n3');
  source.read();
  expect(source.cutOffReason).toBeDefined();
  expect(names.map((name) => transfers().filter(({ node }) => node === name).length)).toEqual([50, 49, 4]);
});
