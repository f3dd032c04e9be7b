// End-to-end tests of stores that run in their own container images.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { simulateStore } from '../../campaigns/simulation/simulate-store.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { stopWarmSimulators } from '../../simulator/warm-simulators.ts';
import { eachFaultOnce, patient } from './real-time.fixture.ts';
import { type StoreImages, scratchDockerfile, storeImages } from './store-images.fixture.ts';
import { commandDirectory } from './tool-in-process.fixture.ts';

vi.setConfig({ testTimeout: 600_000 });

const withData = 'start: ({ listen, data }) => [listen.client, data]';

it('init --image writes an adapter whose gate runs in Docker, and gate --image reaches its tests and its fuzzing', async () => {
  await using project = await commandDirectory();
  expect((await project.start('init', '--image', 'my-store:1.4')).exitCode).toBe(exitCodes.valid);
  const { stdout } = await project.start('gate', '--image', 'my-store:candidate', '--dry-run');
  const commands = stdout.split('\n').filter((line) => line.includes('faultline '));
  expect(commands.filter((line) => !line.includes('--image my-store:candidate'))).toEqual([]);
  expect(commands[0]).toContain('test register --env docker');
  expect(commands.at(-1)).toContain('faultline fuzz');
});

await describeDocker("a store's own image", (engine) => {
  let images: StoreImages;

  beforeAll(async () => {
    images = await storeImages(engine);
  }, 600_000);
  afterAll(() => images[Symbol.asyncDispose]());

  /** Runs one node, with the run directory under `name`. */
  async function test(name: string, fields: string, flags: string, exitCode: number = exitCodes.valid) {
    const system = await images.adapter(name, fields);
    const size = '--nodes 1 --concurrency 2 --rate 20';
    const schedule = flags.startsWith('--faults') ? '' : ' --time-limit 8s --nemesis-interval 1s';
    const argv = [
      'test',
      'register',
      '--system',
      system,
      '--out',
      name,
      ...`${size}${schedule} ${flags}`.split(' '),
    ];
    const ended = await images.start(...argv, ...(flags.includes('--env sim') ? [] : patient));
    expect(ended.exitCode, `${ended.stderr}\n${ended.stdout}`).toBe(exitCode);
    return ended;
  }

  it('upgrades between scratch images without losing data, and records the digest of --image', async () => {
    const fields = `image: '${images.repository}', versions: ['1', 'next'], ${withData}`;
    await test('upgrade', fields, `--nemesis upgrade --image ${images.repository}:2 --seed 1`);
    const log = await images.read('upgrade', 'nodes/n1/log.txt');
    expect(log).toMatch(/^uid=0 cwd=\/ release=1 note= sh=0\n[\s\S]*release=2/);
    expect(await images.read('upgrade', 'run.json')).toContain(
      `${images.repository}:2 (${await images.idOf('2')})`,
    );
  });

  it('kills, pauses and skews a musl binary whose entrypoint switches users', async () => {
    const fields = `image: '${images.repository}:musl', start: ({ listen, data }) => ['NOTE=hi', listen.client, data]`;
    const faults = await eachFaultOnce(images.path, ['n1'], { kill: 'one', pause: 'one', clock: 'one' });
    await test('musl', fields, faults.join(' '));
    expect(await images.read('musl', 'nodes/n1/log.txt')).toContain('uid=77 cwd=/ release= note=hi sh=1');
  });

  it("applies the image's user, directory and entrypoint, and shares `data` with its VOLUME", async () => {
    const fields = `image: '${images.repository}:debian', files: () => ({ note: 'from-data' }), start: ({ listen }) => ['file-store', listen.client]`;
    await test('debian', fields, (await eachFaultOnce(images.path, ['n1'], { power: 'one' })).join(' '));
    expect(await images.read('debian', 'nodes/n1/log.txt')).toContain(
      'uid=4321 cwd=/srv/store release= note=from-data',
    );
  });

  it('builds a Dockerfile with its context, and shows why a build fails', async () => {
    await writeFile(join(images.path, 'Good'), scratchDockerfile(3));
    await test('built', `dockerfile: 'Good', ${withData}`, '--nemesis none --time-limit 2s');
    expect(await images.read('built', 'nodes/n1/log.txt')).toContain('release=3');
    await writeFile(join(images.path, 'Bad'), 'FROM scratch\nCOPY no-such-file /\n');
    const { stdout } = await test(
      'unbuilt',
      `dockerfile: 'Bad', ${withData}`,
      '--nemesis none',
      exitCodes.harnessFailure,
    );
    expect(stdout).toMatch(/could not build .*Bad[\s\S]*no-such-file/);
  });

  it.each([
    ['musl', "['NOTE=hi', listen.client, data]", 'uid=77 cwd=/ release= note=hi sh=1'],
    ['debian', "['file-store', listen.client]", 'uid=4321 cwd=/srv/store release= note=from-data'],
    ['1', '({ db: [listen.client, data] })', 'uid=0 cwd=/ release=1 note= sh=0'],
  ])('simulates the image with the tag %s', async (tag, command, started) => {
    const fields = `image: '${images.repository}:${tag}', files: () => ({ note: 'from-data' }), start: ({ listen, data }) => ${command}`;
    await test(`sim-${tag}`, fields, '--env sim --nemesis kill,power --seed 1');
    expect(await images.read(`sim-${tag}`, `nodes/n1/${tag === '1' ? 'db.log' : 'log.txt'}`)).toContain(
      started,
    );
  });

  it('loses unsynced data in a simulated VOLUME', async () => {
    const fields = `image: '${images.repository}:debian', start: ({ listen }) => ['STORE_SYNC=no', 'file-store', listen.client]`;
    await test('unsynced', fields, '--env sim --without rerun --nemesis power --seed 1', exitCodes.violation);
  });

  it('replays a finding of fuzz --image, but not for a user who has never run that image', async () => {
    const fields = "image: 'replaced', start: ({ listen, data }) => ['STORE_SYNC=no', listen.client, data]";
    const system = await images.adapter('fuzzed', fields);
    const flags = `--image ${images.repository}:1 --nodes 1 --nemesis power --until-failure --jobs 1`;
    const { stdout } = await images.start('fuzz', '--system', system, ...flags.split(' '));
    const [, run = ''] = /Replay: .* replay (\S+)/.exec(stdout) ?? [];
    expect((await images.start('replay', run)).stdout).toContain('The replay is identical');
    const otherUser = { XDG_STATE_HOME: join(images.path, 'other-user') };
    const { stderr } = await images.startWith(otherUser, 'replay', run, '--system', system);
    expect(stderr).toContain('was not planned on this machine, and has --image');
  });

  const withDirectory = (directory: string, sync: string): string =>
    `image: '${images.repository}:shell', start: ({ listen }) => ['STORE_SYNC=${sync}', listen.client, '${directory}']`;

  it('a warm simulator keeps nothing of the writable layer and the volumes of an earlier run', async () => {
    // It fails if the directories exist.
    const setUp = "setUp: ({ run }) => run(['mkdir', '/layer/mark', '/one/mark'])";
    const fields = `image: '${images.repository}:shell', ${setUp}, start: ({ listen }) => [listen.client, '/link']`;
    const system = join(images.path, await images.adapter('warm', fields));
    const config = {
      workload: 'register',
      system,
      environment: 'sim',
      nodes: 1,
      nemesis: ['power'],
      timeLimitMs: 3_000,
      rate: 20,
    };
    const run = async (seed: number, isWarm: boolean) =>
      simulateStore({
        plan: (await planConfig({ ...config, seed })).plan.summary,
        out: join(images.path, 'warm'),
        directory: images.path,
        isWarm,
        signal: new AbortController().signal,
        onLine: () => {},
      });
    vi.stubEnv('XDG_CACHE_HOME', join(images.path, 'cache'));
    onTestFinished(() => void vi.unstubAllEnvs());
    onTestFinished(stopWarmSimulators);
    await run(1, true);
    const [warm, cold] = [await run(2, true), await run(2, false)];
    expect(warm).toMatchObject({ wasWarm: true, exitCode: exitCodes.valid });
    expect(warm.facts?.hash).toBe(cold.facts?.hash);
  });

  it('a simulated container sees and may do the same as a real one', async () => {
    const seenIn = async (env: string) => {
      await test(
        `look-${env}`,
        withDirectory('/link', 'yes'),
        `--env ${env} --nemesis terminate --time-limit 3s --seed 1`,
      );
      return [...new Set((await images.read(`look-${env}`, 'nodes/n1/log.txt')).match(/^sees .*/gm))];
    };
    const real = await seenIn('docker');
    expect(real.join('\n')).toMatch(
      /directory directory seed[^]*Read-only file system[^]*its output[^]*STOPSIGNAL/,
    );
    expect(await seenIn('sim')).toEqual(real);
  });

  it.each([
    ['sim', '/link', 'no', exitCodes.violation, 'INVALID'],
    ['sim', '/link', 'yes', exitCodes.valid, 'VALID'],
    ['docker', '/two', 'no', exitCodes.violation, 'INVALID'],
    ['docker', '/link', 'no', exitCodes.unknown, 'power cannot reach files that n1 writes: /layer/'],
  ])('power in %s on a store in %s with sync=%s', async (env, directory, sync, exitCode, sentence) => {
    const name = `power-${env}-${directory.slice(1)}-${sync}`;
    const system = await images.adapter(name, withDirectory(directory, sync));
    // The next write can hide a lost one, so a violation may take several power losses.
    const length = exitCode === exitCodes.violation ? '60s --nemesis-interval 1s --fail-fast' : '4s';
    const flags = `--env ${env} --nodes 1 --concurrency 2 --rate 20 --time-limit ${length} --nemesis power --seed 1`;
    const ended = await images.start(
      'test',
      'register',
      '--system',
      system,
      '--out',
      name,
      ...flags.split(' '),
      ...(env === 'sim' ? [] : patient),
    );
    expect(ended.stdout).toContain(sentence);
    expect(ended.exitCode).toBe(exitCode);
  });

  it('simulates an upgrade from an archive, and replays it by digest after the archive has changed', async () => {
    const save = (tag: string) =>
      execa('docker', ['save', '--output', 'new.tar', `${images.repository}:${tag}`], { cwd: images.path });
    await save('2');
    await test(
      'pinned',
      `versions: ['${images.repository}:1', './new.tar'], ${withData}`,
      '--env sim --nemesis upgrade --seed 1',
    );
    expect(await images.read('pinned', 'nodes/n1/log.txt')).toMatch(/release=1[\s\S]*release=2/);
    // The configuration's digest, which is not the image's ID in the containerd image store.
    const manifest = await execa('tar', ['-xOf', 'new.tar', 'manifest.json'], { cwd: images.path });
    const [, digest] = /"Config":"[^"]*?([0-9a-f]{64})/.exec(manifest.stdout) ?? [];
    expect(await images.read('pinned', 'run.json')).toContain(`new.tar (sha256:${digest})`);
    await save('musl');
    const { stdout } = await images.start('replay', 'pinned/latest');
    expect(stdout).toContain('The replay is identical');
  });
});
