// The packed package as an ordinary user on current Linux: systemd, cgroup v2, AppArmor and Docker 26, in an emulated guest.
// Each test also runs alone, with `-t`.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { dockerEnvironment } from '../../../docker/provider.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { Diagnosis } from '../../doctor/doctor.ts';
import { faultDescriptions } from '../../nemesis/registry.ts';
import { listLeftovers, loadImages, shareStores, stores } from './current-linux.fixture.ts';
import { describeGuest, type Guest, guestTimeoutMs, startGuest } from './guest.fixture.ts';

/** As much as one emulated CPU can serve. */
const smallCluster = '--nodes 3 --concurrency 3 --rate 5 --start-timeout 5m --seed 1';
const oneNode = '--nodes 1 --concurrency 2 --rate 10 --start-timeout 5m --seed 1';

const image = `--system ${stores.image} ${oneNode}`;

/** Faults that would keep each other from being applied are in different runs. Those that need no cluster hit the small store. */
const dockerRuns = [
  { faults: 'partition,kill,clock', flags: `${smallCluster} --time-limit 10s --nemesis-interval 2s` },
  {
    faults: 'loss,delay,reset,monotonic',
    flags: `${smallCluster} --time-limit 25s --nemesis-interval 1s..3s`,
  },
  { faults: 'slow,long-delay', flags: `${smallCluster} --time-limit 20s --nemesis-interval 1s..3s` },
  { faults: 'duplicate,reorder', flags: `${smallCluster} --time-limit 20s --nemesis-interval 1s..3s` },
  { faults: 'crash-voter,catch-up', flags: `${smallCluster} --time-limit 45s --nemesis-interval 4s` },
  { faults: 'storm', flags: `${smallCluster} --time-limit 20s --nemesis-interval 2s` },
  { faults: 'corrupt', flags: `${smallCluster} --time-limit 45s --nemesis-interval 4s` },
  {
    faults: 'transfer,snapshot,membership',
    flags: `${smallCluster} --time-limit 20s --nemesis-interval 1s..3s`,
  },
  {
    faults: 'stop-group,move-shard,leave-group',
    flags: `${smallCluster} --groups 2 --time-limit 12s --nemesis-interval 1s..3s`,
  },
  {
    faults: 'pause,freeze,terminate,slow-cpu,power,crash-loop',
    flags: `${image} --time-limit 30s --nemesis-interval 500ms..2s`,
  },
  // A disk fault counts only if it meets a write, so no other fault may keep the node from serving.
  { faults: 'disk-full,disk-read-only', flags: `${image} --time-limit 16s --nemesis-interval 2s` },
];
const imageFaults = 'kill,clock,upgrade';

const possibleInDocker = faultDescriptions
  .filter(({ needs }) => needs.every((need) => dockerEnvironment().never?.(need) === undefined))
  .map(({ name }) => name);

it("the guest's runs include every fault that Docker has", () => {
  const injected = [imageFaults, ...dockerRuns.map(({ faults }) => faults)].flatMap((list) =>
    list.split(','),
  );
  expect(new Set(injected)).toEqual(new Set(possibleInDocker));
});

let guest: Guest;

/** Expects a valid run in which each fault was applied. */
async function passes(faults: string, flags: string): Promise<string> {
  const { exitCode, all } = await guest.run(`faultline test register --nemesis ${faults} ${flags}`);
  expect(exitCode, all).toBe(exitCodes.valid);
  expect(/^Faults: .*/m.exec(all)?.[0].match(/ applied \d/g), all).toHaveLength(faults.split(',').length);
  return all;
}

describeGuest('on current Linux', () => {
  beforeAll(async () => {
    guest = await startGuest('amd64');
    await shareStores(guest);
  }, guestTimeoutMs);
  afterAll(() => guest[Symbol.asyncDispose](), guestTimeoutMs);

  it('doctor finds that every fault works in Docker', async () => {
    await loadImages(guest);
    const host = await guest.check(
      "id -un; docker info --format '{{.CgroupDriver}} {{.CgroupVersion}} {{.SecurityOptions}}'",
    );
    expect(host).toMatch(/^dev\nsystemd 2 .*apparmor/);
    const { faults } = JSON.parse(await guest.check('faultline doctor --json')) as Diagnosis;
    const working = faults.filter(({ rulings }) => rulings['docker']?.verdict === 'works');
    expect(working.map(({ fault }) => fault)).toEqual(possibleInDocker);
  });

  it('the main job passes', async () => {
    const { exitCode, all } = await guest.run(
      `faultline test register --nemesis all ${smallCluster} --time-limit 15s --nemesis-interval 4s`,
    );
    expect(exitCode, all).toBe(exitCodes.valid);
    expect(all).toContain('· partition, pause, kill, clock ·');
  });

  it.each(dockerRuns)('the Docker job passes with $faults', async ({ faults, flags }) => {
    await loadImages(guest);
    await passes(faults, `--env docker ${flags}`);
  });

  it.each(['docker', 'sim'])('a scratch image passes with --env %s', async (environment) => {
    const flags = `--env ${environment} ${image} --time-limit 12s --nemesis-interval 500ms..2s`;
    await loadImages(guest);
    await passes(imageFaults, flags);
  });

  it('fuzz finds a lost write, and replay repeats it', async () => {
    const { exitCode, all } = await guest.run(
      `faultline fuzz --system ${stores.unsynced} --nodes 1 --nemesis power --seeds 1..5 --until-failure --trial-cpu 10m`,
    );
    expect(exitCode, all).toBe(exitCodes.violation);
    expect(all).toMatch(/Finding stale-read .*\n +missing write on key/);
    const replay = await guest.run(/Replay: .*(faultline replay .*)/.exec(all)?.[1] ?? 'false');
    expect(replay.all).toContain('The replay is identical');
  });

  it('Ctrl-C leaves nothing behind', async () => {
    await loadImages(guest);
    // With job control, the run has a process group of its own, as in a terminal.
    const { exitCode, stdout, all } = await guest.run(`set -m
faultline test register --env docker ${image} --nemesis freeze,power --nemesis-interval 2s --time-limit 10m --out interrupted >&2 &
until grep -qs '"evidence":{".*"status":"applied"' interrupted/latest/history.jsonl; do kill -0 $! || exit; sleep 1; done
${listLeftovers}
kill -INT -- -$!
wait $!`);
    expect(exitCode, all).toBe(exitCodes.interrupted);
    expect(all).toMatch(/^Faults: .* applied \d/m);
    expect(new Set(stdout.match(/^\w+/gm))).toEqual(
      new Set(['container', 'volume', 'network', 'loop', 'process']),
    );
    expect(await guest.check(listLeftovers)).toBe('');
  });

  it('without user namespaces, a simulation says what it lacks, and its advice works', async () => {
    const binary = `--env sim --system ${stores.unsynced} ${oneNode} --time-limit 4s --nemesis-interval 1s`;
    await guest.check('sudo sysctl -w kernel.unprivileged_userns_clone=0');
    try {
      const degraded = await passes('kill', binary);
      const [, advice = 'false'] = /Without namespaces, .* allow them with: (.*=\d+)/.exec(degraded) ?? [];
      const refused = await guest.run(`faultline test register --env sim ${image} --nemesis kill`);
      expect(refused.all).toContain(
        `simulating an image needs mount namespaces (allow them with: ${advice})`,
      );
      await guest.check(advice);
      expect(await passes('kill', binary)).not.toContain('namespaces');
    } finally {
      await guest.check('sudo sysctl -w kernel.unprivileged_userns_clone=1');
    }
  });
});
