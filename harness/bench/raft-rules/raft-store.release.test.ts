// A Raft store with injected bugs, which was written without knowledge of the checker. RAFT_BUG names an entry of its bugs.json.

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { runIn } from '../../cli/end-to-end/tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from '../../cli/end-to-end/warm-simulator.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';

let place: WarmWorkplace;
beforeAll(async () => {
  place = await warmWorkplace(join(import.meta.dirname, 'testdata'));
  return () => place[Symbol.asyncDispose]();
});
afterEach(() => vi.unstubAllEnvs());

function simulate(bug: string, flags: string) {
  vi.stubEnv('RAFT_BUG', bug);
  return place.simulate(`register --nodes 3 ${flags}`);
}

const inProcess = (line: string) => runIn(place.path, line.split(' '));
const short = '--rate 20 --seed 3 --time-limit 6s --nemesis-interval 1s';
const crashingVoters = `${short} --without rerun --nemesis crash-voter`;
// With pre-votes, this run does not expose a forgotten vote.
const rivalCandidates = `${crashingVoters} --settings preVote=false`;

describe.skipIf(process.platform !== 'linux')('a Raft store', { timeout: 400_000 }, () => {
  it('is valid without a bug, after a voter has restarted within its term', async () => {
    const { exitCode } = await simulate('', `--system ./store.mjs ${crashingVoters}`);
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
    await inProcess('report faultline-runs/latest');
    expect(await overview()).toBe(original);
  });

  it('is invalid if it forgets its vote, also when it is checked again', async () => {
    const { exitCode, stdout } = await simulate('vote-not-saved', `--system ./store.mjs ${rivalCandidates}`);
    expect(stdout).toMatch(
      /^INVALID: two-votes: in term \d+, n\d voted for n\d, restarted, and then voted for/,
    );
    expect(exitCode).toBe(exitCodes.violation);
    const report = await readFile(join(place.path, 'faultline-runs/latest/report.html'), 'utf8');
    expect(report).toContain('The messages that led there');
    const summary = await readFile(join(place.path, 'faultline-runs/latest/summary.md'), 'utf8');
    for (const text of [stdout, summary, (await inProcess('explain')).stdout])
      expect(text).toMatch(/Raft messages that led to two.*n\d restarts/s);
    expect((await inProcess('check faultline-runs/latest')).stdout).toMatch(/^INVALID: two-votes/);
  });

  it('is unknown if it does not declare raft', async () => {
    await writeFile(
      join(place.path, 'own.mjs'),
      "import store from './store.mjs';\nexport default { ...store, raft: undefined };",
    );
    const { exitCode, stdout } = await simulate('vote-not-saved', `--system ./own.mjs ${rivalCandidates}`);
    expect(stdout).toMatch(/restarted, and then voted for.*`raft: true`/s);
    expect(exitCode).toBe(exitCodes.unknown);
  });

  it('is valid in storms, whose strikes repeat the run as a list of ordinary calls', async () => {
    const test = '--system ./store.mjs --rate 20 --op-timeout 300ms --seed 1';
    const storms =
      '--nemesis storm,partition,power,pause --nemesis-interval 300ms --warm-up 500ms --time-limit 8s';
    const saved = (out: string, file: string) => readFile(join(place.path, out, 'latest', file), 'utf8');
    const first = await simulate('', `${test} ${storms} --without failover --out first`);
    expect(first.exitCode).toBe(exitCodes.valid);
    expect((await saved('first', 'history.jsonl')).match(/"trigger":/g)?.length).toBeGreaterThan(8);
    await simulate('', `${test} --faults first/latest --out again`);
    const mainPhase = async (out: string) => (await saved(out, 'history.jsonl')).split('"recovery"')[0];
    expect(await mainPhase('again')).toBe(await mainPhase('first'));
  });

  it('stops in storms if a follower takes its term from a snapshot', async () => {
    const test = '--system ./store.mjs --rate 40 --op-timeout 300ms --seed 1';
    const storms =
      '--nemesis storm,partition --nemesis-interval 300ms --time-limit 60s --settings snapshotEntries=5';
    const { exitCode, stdout } = await simulate(
      'term-from-snapshot',
      `${test} ${storms} --without failover,rerun --fail-fast`,
    );
    expect(stdout).toMatch(/^INVALID: .*term-decreased.*the run stopped at its first violation/);
    expect(exitCode).toBe(exitCodes.violation);
    const latest = 'faultline-runs/latest';
    expect(await readFile(join(place.path, latest, 'history.jsonl'), 'utf8')).not.toContain('"recovery"');
    expect((await inProcess(`check ${latest}`)).stdout).toMatch(/^INVALID: .*term-decreased/);
    const replay = await place.startWith({ RAFT_BUG: 'term-from-snapshot' }, 'replay', latest);
    expect(replay.stdout).toContain('The replay is identical');
  });

  const runLocally = (adapter: string) =>
    place.start(
      ...`test register --system ${adapter} --nodes 3 --rate 20 --time-limit 2s --overtime 60s --nemesis none`.split(
        ' ',
      ),
    );

  it('is checked through the local proxies', async () => {
    const { exitCode, stdout } = await runLocally('./store.mjs');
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
    const { exitCode, stdout } = await runLocally('./shared-addresses.mjs');
    expect(stdout).toMatch(/Not checked:.*Raft's rules \(n\d did not reach n\d through the proxy/s);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is unknown if its messages cannot be read', async () => {
    await writeFile(
      join(place.path, 'unmapped.mjs'),
      "import store from './store.mjs';\nexport default { ...store, raftMessage: () => ({}) };",
    );
    const { exitCode, stdout } = await simulate(
      '',
      '--system ./unmapped.mjs --rate 20 --seed 3 --time-limit 2s --nemesis none',
    );
    expect(stdout).toMatch(/^UNKNOWN: .*no Raft message could be read/);
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
