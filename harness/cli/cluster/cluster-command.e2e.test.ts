// End-to-end tests of `faultline cluster` with real processes.

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { followLinks } from '../../serve/follow-links.fixture.ts';
import { eventually, processesIn, type Workplace, workplace } from '../end-to-end/compiled-tool.fixture.ts';
import { runIn } from '../end-to-end/tool-in-process.fixture.ts';

interface Cluster extends AsyncDisposable {
  readonly place: Workplace;
  readonly up: ReturnType<Workplace['start']>;
  /** What `up` has printed until it was ready. */
  readonly introduction: string;
  /** Resolves to the exit code and the output. */
  run(line: string): Promise<string>;
}

async function startCluster(...flags: readonly string[]): Promise<Cluster> {
  const place = await workplace();
  const up = place.start('cluster', 'up', ...flags);
  let introduction = '';
  up.stdout.on('data', (chunk: Buffer) => {
    introduction += chunk.toString();
  });
  await eventually(90_000, async () => introduction.includes('Ctrl-C stops the cluster.') || undefined);
  return {
    place,
    up,
    introduction,
    async run(line) {
      const argv = ['cluster', ...line.split(' ').filter((word) => word !== '')];
      // `up` loads the whole harness, which is slow in the test's own process.
      const running = argv[1] === 'up' ? place.start(...argv) : runIn(place.path, argv);
      const { stdout, stderr, exitCode } = await running;
      return `${exitCode} ${stdout}${stderr}`;
    },
    async [Symbol.asyncDispose]() {
      up.kill('SIGTERM');
      await up;
      await place[Symbol.asyncDispose]();
    },
  };
}

/** On a busy machine, an election may come between any two commands. */
async function repeatUntil(cluster: Cluster, line: string, output: RegExp): Promise<void> {
  await expect.poll(() => cluster.run(line), { timeout: 40_000 }).toMatch(output);
}

describe('a session on the correct register', () => {
  let cluster: Cluster;

  beforeAll(async () => {
    cluster = await startCluster('--nodes=3', '--snapshot-every=20');
  });

  afterAll(() => cluster[Symbol.asyncDispose]());

  test('shares its keys with curl', async () => {
    const [, url = ''] = /curl (http:\S+)greeting$/m.exec(cluster.introduction) ?? [];
    const put = async (key: string, body: string): Promise<unknown> =>
      (await fetch(url + key, { method: 'PUT', body })).json();
    await expect.poll(() => put('greeting', '"hello"'), { timeout: 40_000 }).toEqual({ written: true });
    expect(await cluster.run('read n1,n2,n3 greeting')).toMatch(/^0 n\d: ok "hello"$/);
    // In the history alone, this looks like a stale read.
    await cluster.run('write n1,n2,n3 x 1');
    await cluster.run('write n1,n2,n3 x 2');
    await expect.poll(() => put('x', '1'), { timeout: 40_000 }).toEqual({ written: true });
    expect(await cluster.run('read n1,n2,n3 x')).toMatch(/^0 n\d: ok 1$/);
  });

  test('takes commands only with the token, which only its owner can read', async () => {
    const path = join(cluster.place.path, 'faultline-cluster/cluster.json');
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    const { port } = JSON.parse(await readFile(path, 'utf8')) as { port: number };
    const response = await fetch(`http://127.0.0.1:${port}`, { method: 'POST', body: '["down"]' });
    expect(response.status).toBe(401);
  });

  test('removes a node, adds it again, and makes it the leader', async () => {
    await repeatUntil(cluster, 'remove n3', /^0 shrink: n3$/);
    expect(await cluster.run('status n3')).toMatch(/^n3 +removed/m);
    await repeatUntil(cluster, 'add', /^0 grow: n3$/);
    await repeatUntil(cluster, 'transfer n3', /^0 transferLeader: n3$|n3 already leads/);
  });

  test('combines faults, and prints a refused call', async () => {
    expect(await cluster.run('cut n1')).toBe('0 cut: n1');
    expect(await cluster.run('kill n2')).toBe('0 kill: n2');
    expect(await cluster.run('pause n3')).toBe('0 pause: n3');
    expect(await cluster.run('status')).toMatch(/^n2 +dead.*\nn3 +paused/m);
    expect(await cluster.run('read n2 y')).toMatch(/^0 n2: failed: /);
    expect(await cluster.run('start n3')).toBe('0 resume: n3');
    expect(await cluster.run('heal n1')).toBe('0 heal: n1');
  });

  test.each([
    ['restart', "cluster restart: unknown action; did you mean 'start'?"],
    ['kill n2', 'cluster kill n2: n2: it is dead'],
    ['add', 'cluster add: only a removed node can be added'],
    ['status --nodes=3', '--nodes is only for cluster up'],
    ['up --nodes=0', '--nodes: 0; allowed: 1 to 9'],
    ['up --env=sim', '--env sim: simulated time does not wait'],
    ['up', 'a cluster is already running there (PID'],
    ['status --dir=elsewhere', 'no cluster is running there; start one with: faultline cluster up'],
    ['', 'cluster: the action is missing'],
  ])('refuses "%s" in one line', async (line, reason) => {
    const output = await cluster.run(line);
    expect(output).toMatch(/^254 faultline: [^\n]+$/);
    expect(output).toContain(reason);
  });

  test('has no dead link in serve', async () => {
    const { dead } = await followLinks(join(cluster.place.path, 'faultline-runs'));
    // A running node may remove a file after it was listed.
    expect(dead.filter((link) => !link.includes('/nodes/'))).toEqual([]);
  });

  test('is valid, and leaves only its run directory', async () => {
    const output = await cluster.run('down');
    expect(output).toMatch(/^0 VALID/);
    expect(output).toMatch(/Not checked: .*the key "x"/);
    expect((await cluster.up).exitCode).toBe(0);
    expect(await readdir(cluster.place.path)).toEqual(['faultline-runs']);
    expect(await processesIn(cluster.place.path)).toEqual([]);
  });
});

test('convicts a stale read on Ctrl-C, and saves a scenario that shows it again', async () => {
  await using cluster = await startCluster('--mutant=stale-read');
  await repeatUntil(cluster, 'write leader x 1', /: ok/);
  const [, old = ''] = /^0 cut: (\w+)$/.exec(await cluster.run('cut leader')) ?? [];
  await repeatUntil(cluster, 'write leader x 2', /: ok/);
  await repeatUntil(cluster, `read ${old} x`, /: ok (?:1|null)$/);
  cluster.up.kill('SIGINT');
  const { exitCode, stdout } = await cluster.up;
  expect(stdout).toMatch(/^INVALID/m);
  expect(stdout).toMatch(/await cut\(leader\d+\);/);
  expect(exitCode).toBe(1);
  const [, command = ''] = /^ +faultline (test .*)$/m.exec(stdout) ?? [];
  const again = await cluster.place.start(...command.split(' '), '--env=sim', '--seed=1');
  expect(again.stdout).toMatch(/^INVALID.*stale read on key x/);
  expect(await followLinks(join(cluster.place.path, 'faultline-runs'))).toEqual({ dead: [], back: [] });
});
