import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import { needsLinux } from '../../core/needs-linux.fixture.ts';
import { Stream } from '../../core/random.ts';
import { wholeFiles } from '../../core/whole-files.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { corrupt } from './corrupt.ts';
import { matchesPattern } from './matches-pattern.ts';
import { shellFiles } from './shell-files.ts';

const path = "wal/it's 1.log";

/** A log of 5,000 bytes, then zeros. */
const contents = () => Buffer.concat([Buffer.alloc(5_000, 'record '), Buffer.alloc(60_000)]);

async function onDisk() {
  const dataDirectory = join(await mkdtemp(join(tmpdir(), 'faultline-files-')), 'data');
  onTestFinished(() => rm(join(dataDirectory, '..'), { recursive: true, force: true }));
  await mkdir(join(dataDirectory, 'wal'), { recursive: true });
  await writeFile(join(dataDirectory, path), contents());
  await writeFile(join(dataDirectory, 'empty'), '');
  const node = Object.assign(new FakeCluster(1).node('n1'), {
    dataDirectory,
    run: async ({ argv: [file = '', ...args] }: { argv: readonly string[] }) =>
      (await promisify(execFile)(file, args)).stdout,
  });
  return { files: shellFiles(node), read: () => readFile(join(dataDirectory, path)) };
}

async function inMemory() {
  let bytes: Buffer = contents();
  const files = wholeFiles({
    paths: () => [path],
    read: () => Buffer.from(bytes),
    replace: (_, changed) => {
      bytes = changed;
    },
  });
  return { files, read: async () => bytes };
}

it.for([
  ['with the tools of a shell', onDisk],
  ['in memory', inMemory],
] as const)('data files are read and changed %s', async ([, open], context) => {
  if (open === onDisk) needsLinux(context, 'the messages of GNU cmp');
  const { files, read } = await open();
  const [file, ...others] = await files.list();
  expect([file?.path, file?.bytes, others]).toEqual([path, 65_000, []]);
  expect(Buffer.from(await files.read(path, 4_998, 4)).toString('latin1')).toBe('re\0\0');
  await files.keep(path);
  await files.write(path, 4_999, 0xfe);
  expect([...(await read()).subarray(4_998, 5_001)]).toEqual([0x72, 0xfe, 0]);
  expect(await files.difference(path)).toBe(4_999);
  expect((await files.list())[0]?.checksum).not.toBe(file?.checksum);
  await files.swap(path);
  expect((await files.list())[0]).toEqual(file);
  await files.truncate(path, 10);
  expect(String(await read())).toBe('record rec');
  await files.keep(path);
  await files.truncate(path, 7);
  expect(await files.difference(path)).toBe(7);
});

it('patterns match paths', () => {
  const matches = (pattern: string) =>
    ['a.log', 'wal/a.log', 'wal/x/b.log', 'wal/x/b+log'].filter((each) => matchesPattern(each, pattern));
  expect(matches('*.log')).toEqual(['a.log']);
  expect(matches('**/*.log')).toEqual(['a.log', 'wal/a.log', 'wal/x/b.log']);
  expect(matches('wal/?.log')).toEqual(['wal/a.log']);
  expect(matches('wal/**')).toEqual(['wal/a.log', 'wal/x/b.log', 'wal/x/b+log']);
  expect(matches('wal/x/b+log')).toEqual(['wal/x/b+log']);
});

describe('the corrupt fault', () => {
  it('corrupts files on one minority, and undoes it if the process rejects them', async () => {
    const kinds = new Set<unknown>();
    for (let seed = 0; seed < 12; seed++) {
      const cluster = new FakeCluster(5);
      const { nemesis } = corrupt.make(cluster.context({ stream: Stream.of(seed) }));
      const hit = new Set<string>();
      for (const value of ['one', 'minority', 'one']) {
        const { status, evidence } = await nemesis.invoke({ f: 'corrupt', value }, never);
        expect(status).toBe('applied');
        for (const [name, seen] of Object.entries(evidence['nodes'] as Record<string, object>)) {
          expect(seen).toMatchObject({ file: 'log', offset: expect.any(Number), now: 'dead' });
          const { damage, before, after } = seen as Record<string, unknown>;
          expect(after).not.toBe(before);
          kinds.add(damage);
          hit.add(name);
        }
        expect(await nemesis.invoke({ f: 'mend' }, never)).toMatchObject({ status: 'applied' });
        expect(cluster.activeFaults()).toEqual([]);
      }
      expect(hit.size).toBe(2);
    }
    // The programs here write nothing, so that there is no older state.
    expect(kinds).toEqual(new Set(['flipped bit', 'truncated']));
  });

  it('reverts a file to its state a second ago if the process has written since', async () => {
    const kinds = new Set<unknown>();
    for (let seed = 0; seed < 12; seed++) {
      const cluster = new FakeCluster(3);
      const { nemesis } = corrupt.make(cluster.context({ stream: Stream.of(seed) }));
      const write = async () => {
        await cluster.timer.sleep(900);
        cluster.node('n1').data = Buffer.alloc(100, 'more');
      };
      void write();
      const { evidence } = await nemesis.invoke({ f: 'corrupt', value: ['n1'] }, never);
      const { damage } = (evidence as { nodes: { n1: { damage?: string } } }).nodes.n1;
      kinds.add(damage);
    }
    expect(kinds).toEqual(new Set(['flipped bit', 'truncated', 'older state']));
  });

  it('records how long the node was down if it gives up after the kill', async () => {
    const cluster = new FakeCluster(3);
    const system = { ...cluster.system(), logEnds: async ({ name }: { name: string }) => [Number(name[1])] };
    const { nemesis } = corrupt.make(cluster.context({ system }));
    const { status, evidence } = await nemesis.invoke({ f: 'corrupt', value: 'one' }, never);
    const [seen] = Object.values(evidence['nodes'] as Record<string, { downMs: number }>);
    expect(status).toBe('skipped');
    expect(seen?.downMs).toBeGreaterThanOrEqual(10_000);
  });

  it('names the files if none matches', async () => {
    const cluster = new FakeCluster(3);
    const system = { ...cluster.system(), dataFiles: ['wal/*'] };
    const { nemesis } = corrupt.make(cluster.context({ system }));
    expect(await nemesis.invoke({ f: 'corrupt', value: ['n1'] }, never)).toMatchObject({
      status: 'failed',
      reason: 'n1: no file matches wal/*; its data directory contains log',
    });
    expect(await nemesis.restore()).toMatchObject({ status: 'applied' });
    expect(cluster.states()).toBe('running running running');
  });
});
