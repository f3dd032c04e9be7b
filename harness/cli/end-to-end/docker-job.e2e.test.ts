// End-to-end tests of runs in containers: verdicts, and what remains on the engine after each way of ending.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { ensureImage } from '../../../docker/images/image.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { eventually, processesIn, workplace } from './compiled-tool.fixture.ts';
import { runsIn, thingsOf } from './docker-runs.fixture.ts';
import { eachFaultOnce, patient, threeNodes } from './real-time.fixture.ts';

const quick = ['--env', 'docker', '--nodes', '2', '--warm-up', '1s', '--nemesis-interval', '1500ms'];
const aRun = ['test', 'register', ...quick, '--rate', '50', ...patient];

await describeDocker('a run in Docker from the command line', (engine) => {
  beforeAll(async () => {
    // The image is built here, so that its build time does not count for a test.
    await ensureImage(engine, { software: 'register', note: () => {}, signal: new AbortController().signal });
  }, 300_000);

  type Body = (runs: ReturnType<typeof runsIn>) => Promise<void>;
  const inWorkplace = (body: Body) => async () => {
    await using place = await workplace();
    await body(runsIn(place, engine));
  };
  /** Most of a run is waiting, and runs must not interfere, so several run at the same time. */
  const test = (title: string, body: Body) => it.concurrent(title, { timeout: 600_000 }, inWorkplace(body));

  test('exits 0 on a correct cluster under every classic fault, removes everything, and prints its timings', async ({
    place,
    isAllGone,
  }) => {
    const firewall = await foreignRules();
    const targets = { partition: 'one', kill: 'one', pause: 'one', clock: 'one' };
    const faults = [...(await eachFaultOnce(place.path, threeNodes, targets)), '--seed', '11'];
    const { stdout, stderr, exitCode } = await place.start(
      'test',
      'register',
      '--env',
      'docker',
      '--rate',
      '50',
      ...faults,
      '--out',
      'valid',
    );
    expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
    expect(stdout).toMatch(/^VALID: .* partitions?, \d+ pauses?, \d+ kills? and \d+ clock faults?/);
    expect(stdout).toMatch(/^Raft: [1-9].* commits checked; all [\d,]+ messages understood/m);
    expect(stderr).toMatch(/Docker: images [\d.]+ s, network [\d.]+ s, helpers [\d.]+ s, nodes [\d.]+ s/);
    await isAllGone('valid');
    expect(await foreignRules()).toEqual(firewall);
    expect(await processesIn(place.path)).toEqual([]);
    const saved = JSON.parse(await readFile(join(place.path, 'valid', 'latest', 'run.json'), 'utf8')) as {
      versions: Record<string, string>;
    };
    expect(saved.versions['image']).toMatch(/^faultline\/register:\w+ \(sha256:\w+\)$/);
  });

  test('after one SIGINT heals faults, checks the recorded part, writes reports and removes everything', async ({
    place,
    isAllGone,
    whileOperating,
  }) => {
    const running = place.start(
      ...aRun,
      '--time-limit',
      '10m',
      '--nemesis',
      'partition,pause',
      '--out',
      'stopped',
    );
    await whileOperating('stopped');
    running.kill('SIGINT');
    const { stdout, exitCode } = await running;
    expect(stdout).toContain('INTERRUPTED');
    expect(exitCode).toBe(exitCodes.interrupted);
    await isAllGone('stopped');
  });

  test('after kill -9 everything is removed, and check reports the history as partial', async ({
    place,
    runOf,
    whileOperating,
  }) => {
    const running = place.start(
      ...aRun,
      '--time-limit',
      '10m',
      '--nemesis',
      'partition,freeze',
      '--out',
      'killed',
    );
    await whileOperating('killed');
    running.kill('SIGKILL');
    await running;
    await eventually(180_000, async () =>
      (await thingsOf(engine, await runOf('killed'))).length === 0 ? true : undefined,
    );
    const { stdout, exitCode } = await place.start('check', join('killed', 'latest'));
    expect(stdout).toContain('partial');
    expect(exitCode, stdout).toBe(exitCodes.unknown);
    expect((await place.start('clean', '--out', 'killed')).exitCode).toBe(0);
  });

  test('after the reaper is killed too, clean removes the leftovers and lists them', async ({
    place,
    isAllGone,
    whileOperating,
  }) => {
    // Runs outside this PID namespace cannot tell that the controller is dead, so they do not remove the leftovers first.
    const user = process.getuid?.() === 0 ? [] : ['--map-root-user'];
    const script = 'node=$1 tool=$2; shift 2; "$node" "$tool" "$@"; "$node" "$tool" clean --out orphaned';
    const run = [...aRun, '--nodes', '1', '--time-limit', '10m', '--nemesis', 'pause', '--out', 'orphaned'];
    const tool = [process.execPath, scriptPath('harness/cli/main.ts')];
    const running = execa(
      'unshare',
      [...user, '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-c', script, 'sh', ...tool, ...run],
      { cwd: place.path, reject: false },
    );
    await whileOperating('orphaned');
    const processes = await processesIn(place.path);
    const reaper = processes.find((found) => found.includes('reaper'));
    const controller = processes.find((found) => found.includes(`: ${tool.join(' ')} test`));
    for (const found of [reaper, controller]) process.kill(Number.parseInt(found ?? '', 10), 'SIGKILL');
    const { stdout, exitCode } = await running;
    expect(stdout).toContain('removed 2 containers, 1 network, 1 volume');
    expect(exitCode).toBe(0);
    await isAllGone('orphaned');
  });

  test('keeps the cluster with --keep until clean removes it', async ({ place, isAllGone }) => {
    const { stderr, exitCode } = await place.start(
      ...aRun,
      '--nemesis',
      'none',
      '--time-limit',
      '1s',
      '--keep',
      '--out',
      'kept',
    );
    expect(exitCode).toBe(exitCodes.valid);
    const container = /docker exec -it (\S+) sh/.exec(stderr)?.[1] ?? '';
    const client = /client at ([\d.]+:\d+)/.exec(stderr)?.[1] ?? '';
    const status: unknown = await (await fetch(`http://${client}/status`)).json();
    expect(status).toMatchObject({ role: expect.stringMatching(/leader|follower/) });
    expect((await place.start('clean', '--out', 'kept')).exitCode).toBe(0);
    await engine.attempt('look at a kept node', (docker) => docker.getContainer(container).inspect());
    const cleaned = await place.start('clean', '--out', 'kept', '--kept');
    expect(cleaned.stdout).toMatch(/removed 4 containers, 1 network, 2 volumes of the kept run/);
    await isAllGone('kept');
  });

  test('exits 3 with one line if there is no engine', async ({ place }) => {
    const host = `unix://${join(place.path, 'docker.sock')}`;
    const { stdout, stderr, exitCode } = await place.startWith({ DOCKER_HOST: host }, ...aRun);
    expect(`${stdout}\n${stderr}`).toMatch(/no Docker engine at .*docker\.sock.*DOCKER_HOST/);
    expect(stderr).not.toMatch(/\bat .*:\d+:\d+/);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });
});

/** While another test makes a network, the engine deletes its jumps and inserts them again, so a single listing may lack one. */
async function foreignRules(): Promise<string[]> {
  for (let earlier = await listForeignRules(); ;) {
    await sleep(1_000);
    const rules = await listForeignRules();
    if (isDeepStrictEqual(rules, earlier)) return rules;
    earlier = rules;
  }
}

/** The firewall rules of the machine, without counters and without the engine's rules for networks of other tests. */
async function listForeignRules(): Promise<string[]> {
  const { stdout } = await execa('iptables-save', { reject: false });
  return (
    stdout
      .split('\n')
      .map((line) => line.replace(/\s*\[\d+:\d+\]/, ''))
      .filter((line) => line.startsWith('-A') && !/br-[0-9a-f]{12}|-s (\S+) -d \1 .*-j MASQUERADE/.test(line))
      // The engine moves its jumps while another test makes a network.
      .sort()
  );
}
