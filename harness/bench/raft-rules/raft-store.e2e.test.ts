// A Raft store with injected bugs, which was written without knowledge of the checker. RAFT_BUG names an entry of its bugs.json.

import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Workplace, workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
  await cp(join(import.meta.dirname, 'testdata'), place.path, { recursive: true });
});
afterEach(() => place[Symbol.asyncDispose]());

const flags = '--nodes 3 --rate 20 --seed 3 --time-limit 6s --nemesis-interval 1s'.split(' ');
const run = (bug: string, adapter: string, ...more: readonly string[]) =>
  place.startWith({ RAFT_BUG: bug }, 'test', 'register', '--system', adapter, ...flags, ...more);
const crashingVoters = ['--env', 'sim', '--without', 'rerun', '--nemesis', 'crash-voter'];
// With pre-votes, this run does not expose a forgotten vote.
const rivalCandidates = [...crashingVoters, '--settings', 'preVote=false'];

describe.skipIf(process.platform !== 'linux')('a Raft store', { timeout: 400_000 }, () => {
  it('is valid without a bug, after a voter has restarted within its term', async () => {
    const { exitCode } = await run('', './store.mjs', ...crashingVoters);
    expect(exitCode).toBe(exitCodes.valid);
    const results = await readFile(join(place.path, 'faultline-runs/latest/results.json'), 'utf8');
    expect(results).toContain('voter-restarted');
    expect(results).not.toContain('finalLogs');
    const page = join(place.path, 'faultline-runs/latest/report.html');
    const overview = async () =>
      /<section id="raft-overview".*?<\/section>/s.exec(await readFile(page, 'utf8'))?.[0];
    const original = await overview();
    expect(original).toMatch(/<strong>won<.*The logs of n1/s);
    await rm(page);
    await place.start('report', 'faultline-runs/latest');
    expect(await overview()).toBe(original);
  });

  it('is invalid if it forgets its vote, also when it is checked again', async () => {
    const { exitCode, stdout } = await run('vote-not-saved', './store.mjs', ...rivalCandidates);
    expect(stdout).toMatch(
      /^INVALID: two-votes: in term \d+, n\d voted for n\d, restarted, and then voted for/,
    );
    expect(exitCode).toBe(exitCodes.violation);
    const report = await readFile(join(place.path, 'faultline-runs/latest/report.html'), 'utf8');
    expect(report).toContain('The messages that led there');
    const summary = await readFile(join(place.path, 'faultline-runs/latest/summary.md'), 'utf8');
    for (const text of [stdout, summary, (await place.start('explain')).stdout])
      expect(text).toMatch(/Raft messages that led to two.*n\d restarts/s);
    expect((await place.start('check', 'faultline-runs/latest')).stdout).toMatch(/^INVALID: two-votes/);
  });

  it('only gets a warning if its raft is a helper of its own', async () => {
    await writeFile(
      join(place.path, 'own.mjs'),
      "import store from './store.mjs';\nexport default { ...store, raft: {} };",
    );
    const { exitCode, stdout } = await run('vote-not-saved', './own.mjs', ...rivalCandidates);
    expect(stdout).toMatch(/restarted, and then voted for.*`raft: true`/s);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is valid in storms, whose strikes repeat the run as a list of ordinary calls', async () => {
    const test = 'test register --system ./store.mjs --env sim --rate 20 --op-timeout 300ms --seed 1'.split(
      ' ',
    );
    const storms =
      '--nodes 3 --nemesis storm,partition,power,pause --nemesis-interval 300ms --warm-up 500ms --time-limit 8s';
    const saved = (out: string, file: string) => readFile(join(place.path, out, 'latest', file), 'utf8');
    const first = await place.start(...test, ...storms.split(' '), '--without', 'failover', '--out', 'first');
    expect(first.exitCode).toBe(exitCodes.valid);
    // Without the simulator's alarms, each strike would wait for two elections.
    const [, partitions, pauses] = /under (\d+) partitions, (\d+) pause/.exec(first.stdout) ?? [];
    expect(Number(partitions) + Number(pauses)).toBeGreaterThan(16);
    await place.start(...test, '--faults', 'first/latest', '--out', 'again');
    const mainPhase = async (out: string) => (await saved(out, 'history.jsonl')).split('"recovery"')[0];
    expect(await mainPhase('again')).toBe(await mainPhase('first'));
  });

  it('stops in storms if a follower takes its term from a snapshot', async () => {
    const test =
      'test register --system ./store.mjs --env sim --nodes 3 --rate 40 --op-timeout 300ms --seed 1';
    const storms =
      '--nemesis storm,partition --nemesis-interval 300ms --time-limit 60s --settings snapshotEntries=5';
    const words = `${test} ${storms} --without failover,rerun --fail-fast`.split(' ');
    const { exitCode, stdout } = await place.startWith({ RAFT_BUG: 'term-from-snapshot' }, ...words);
    expect(stdout).toMatch(/^INVALID: .*term-decreased.*the run stopped at its first violation/);
    expect(exitCode).toBe(exitCodes.violation);
    const latest = 'faultline-runs/latest';
    expect(await readFile(join(place.path, latest, 'history.jsonl'), 'utf8')).not.toContain('"recovery"');
    expect((await place.start('check', latest)).stdout).toMatch(/^INVALID: .*term-decreased/);
    const replay = await place.startWith({ RAFT_BUG: 'term-from-snapshot' }, 'replay', latest);
    expect(replay.stdout).toContain('The replay is identical');
  });

  const locally = ['--env', 'local', '--nemesis', 'none'];

  it('is checked through the local proxies', async () => {
    const { exitCode, stdout } = await run('', './store.mjs', ...locally);
    expect(stdout).toMatch(/Raft: [1-9]\d* elections?, [1-9]\d* votes? and [1-9]\d* commits checked/);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it("is not checked if a node uses another node's proxy, which would name the wrong sender", async () => {
    await writeFile(
      join(place.path, 'shared-addresses.mjs'),
      `import store from './store.mjs';
       const views = [];
       const ofThirdNode = (node, { name }) =>
         views.find((view) => ![node.name, name].includes(view.name)).peers.find((peer) => peer.name === name);
       export default {
         ...store,
         files: (node) => views.push(node) && {},
         start: (node) => store.start({ ...node, peers: node.peers.map((peer) => ofThirdNode(node, peer)) }),
       };`,
    );
    const { exitCode, stdout } = await run('', './shared-addresses.mjs', ...locally);
    expect(stdout).toMatch(/Not checked:.*Raft's rules \(n\d did not reach n\d through the proxy/s);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is unknown if its messages cannot be read', async () => {
    await writeFile(
      join(place.path, 'unmapped.mjs'),
      "import store from './store.mjs';\nexport default { ...store, raftMessage: () => ({}) };",
    );
    const { exitCode, stdout } = await run('', './unmapped.mjs', '--env', 'sim', '--nemesis', 'none');
    expect(stdout).toMatch(/^UNKNOWN: .*no Raft message could be read/);
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
