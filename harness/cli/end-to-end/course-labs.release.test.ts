// `faultline init mit-raft` and its like: the files for solutions of a course's labs, and a run with a small stand-in for one.

import { spawnSync } from 'node:child_process';
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { freePort } from '../../core/process/free-port.ts';
import { courseLabs } from '../../templates/course-labs.ts';
import { eventually, repeatable, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

const hasGo = spawnSync('go', ['version']).status === 0;
if (!hasGo) process.stderr.write('skipped: the servers of the labs need Go to be built\n');

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
});
afterEach(() => place[Symbol.asyncDispose]());

describe.each([
  ['2021', '', 'raft'],
  ['2025', '1', 'tester1'],
])('in the lab layout used since %s', (_year, suffix, persister) => {
  it.each(courseLabs)('init %s writes files for the module of the solution', async (lab) => {
    await mkdir(join(place.path, lab.replace('mit-', '') + suffix));
    await writeFile(join(place.path, 'go.mod'), 'module my.labs/raft\n\ngo 1.22\n');
    const { exitCode, stdout } = await runIn(place.path, ['init', lab]);
    expect(exitCode).toBe(exitCodes.valid);
    expect(stdout).toContain(`Next: npx faultline test register --system ./${lab}/store.mjs --nodes 3`);
    const written = stdout.match(/(?<=^Written: ).*\.go$/gm) ?? [];
    const texts = await Promise.all(written.map((path) => readFile(join(place.path, path), 'utf8')));
    expect(texts.join('')).toContain('"my.labs/raft/labrpc"');
    expect(texts.join('')).not.toContain('"6.5840/');
    const keep = await readFile(join(place.path, lab, '_added', persister, 'keep.go'), 'utf8');
    expect(keep).toMatch(new RegExp(`^package ${persister.replace('1', '')}$`, 'm'));
    const servers = await readFile(join(place.path, lab, 'servers.mjs'), 'utf8');
    expect(servers).toContain(`'${persister}/persister.go'`);
    expect(await readFile(join(place.path, lab, 'store.mjs'), 'utf8')).toContain(`name: '${lab}'`);
  });
});

it('outside the labs, init says where to run it', async () => {
  await mkdir(join(place.path, 'src'));
  await writeFile(join(place.path, 'src/go.mod'), 'module 6.5840\n');
  const { exitCode, stderr } = await runIn(place.path, ['init', 'mit-raft']);
  expect(exitCode).toBe(exitCodes.usage);
  expect(stderr).toContain('run it in the directory that contains go.mod and raft1 or raft: cd src');
});

describe.skipIf(!hasGo)('a solution', { timeout: 400_000 }, () => {
  beforeEach(async () => {
    await cp(fileURLToPath(new URL('testdata/raft-lab', import.meta.url)), place.path, { recursive: true });
    expect((await runIn(place.path, ['init', 'mit-raft'])).exitCode).toBe(exitCodes.valid);
  });

  it('passes a test, and keeps what it has persisted when it is killed', async () => {
    const test = [
      'test',
      'register',
      '--system',
      './mit-raft/store.mjs',
      '--nodes',
      '2',
      '--nemesis',
      'none',
    ];
    const { stdout } = await place.start(...test, ...repeatable, '--time-limit', '2s', '--rate', '30');
    expect(stdout).toMatch(/^VALID/);

    const [client, peer] = [await freePort(), await freePort()];
    const call = async (f: string, value?: number): Promise<unknown> =>
      eventually(60_000, async () => {
        const request = { method: 'POST', body: JSON.stringify({ f, key: 'k', value }) };
        const reply = await fetch(`http://127.0.0.1:${client}`, request).catch(() => undefined);
        return reply?.json();
      });
    const start = () =>
      execa(
        join(place.path, 'mit-raft/server'),
        ['0', `127.0.0.1:${client}`, place.path, `127.0.0.1:${peer}`],
        {
          reject: false,
        },
      );
    const first = start();
    await call('write', 7);
    first.kill('SIGKILL');
    await first;
    const second = start();
    expect(await call('read')).toEqual([7]);
    second.kill('SIGKILL');
    await second;
  });
});
