// End-to-end tests of systems with roles: declared in an adapter, or taken from a Compose file.

import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { repeatable, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

async function project() {
  const place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/tiers'), place.path, { recursive: true });
  const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
  const test = (env: Record<string, string>, flags: string) =>
    place.startWith(
      env,
      'test',
      'set',
      ...`--rate 20 --seed 1 --time-limit 6s --nemesis-interval 1s ${flags}`.split(' '),
    );
  return { ...place, read, test };
}

describe('roles in an adapter', { timeout: 400_000 }, () => {
  it('sends clients only to their role, and accepts an outage of the only database', async () => {
    await using place = await project();
    const ended = await place.test({}, `--system ./roles.mjs --nemesis kill:db ${patient.join(' ')}`);
    expect(ended.exitCode, ended.stdout + ended.stderr).toBe(exitCodes.valid);
    expect(ended.stderr).toContain('Roles: app (app-1, app-2; serves clients), db, setup (runs once)');
    const ops = (await place.read('history.jsonl'))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(new Set(ops.flatMap(({ node }) => node ?? []))).toEqual(new Set(['app-1', 'app-2']));
    const kills = ops.filter(({ f, type }) => f === 'kill' && type !== 'invoke');
    expect(new Set(kills.flatMap(({ value }) => value.evidence.targets))).toEqual(new Set(['db']));
  });

  it('names the node that keeps the others from starting, and quotes its log', async () => {
    await using place = await project();
    const { exitCode, stdout } = await place.test(
      { SETUP: 'echo still migrating; sleep 99' },
      `--system ./roles.mjs --start-timeout 15s ${repeatable.join(' ')}`,
    );
    expect(exitCode).toBe(exitCodes.harnessFailure);
    expect(stdout).toMatch(/setup was not ready within 15 s: it has not exited[\s\S]*still migrating/);
  });
});

const isSkipped = await lacksCompose('Compose projects');

await describeDocker('a Compose project', (engine) => {
  const variables = { BASE: '', DB_PASSWORD: 'hunter2-secret' };
  beforeAll(async () => {
    variables.BASE = (await helperImage(engine)).name;
  }, 600_000);

  it.skipIf(isSkipped).each(['docker', 'sim'])(
    'runs in %s as under Compose, and leaves its files alone',
    async (environment) => {
      await using place = await project();
      const ended = await place.test(
        variables,
        `--env ${environment} --system ./store.mjs --nemesis partition:app..db ${environment === 'sim' ? '--start-timeout 3m' : patient.join(' ')}`,
      );
      expect(ended.exitCode, ended.stdout + ended.stderr).toBe(exitCodes.valid);
      expect(await place.read('nodes/app-2/log.txt')).toContain(
        'too early\nsees: made-by-setup changed 1234 0 77 /work front 14\n',
      );
      expect(await readFile(join(place.path, 'conf/greeting'), 'utf8')).toBe('from the host\n');
      expect(ended.stdout).toContain('Excused: ');
      expect(await place.read('report.html')).toMatch(/id="excused".*app-\d exited with code 3/s);
      expect(JSON.parse(await place.read('compose.json')).variables).toEqual({
        BASE: '***',
        DB_PASSWORD: '***',
      });
      const found = await execa('grep', ['-r', variables.DB_PASSWORD, 'faultline-runs'], {
        cwd: place.path,
        reject: false,
      });
      expect(found.stdout).toBe('');
    },
    400_000,
  );

  it.skipIf(isSkipped)(
    'replays a violation with the variables of its run',
    async () => {
      await using place = await project();
      const found = await place.test(
        { BASE: variables.BASE, RETRY: '1' },
        '--env sim --system ./store.mjs --nemesis pause:db --without rerun',
      );
      expect(found.stdout).toContain('INVALID: duplicated element');
      const replayed = await place.start('replay', 'faultline-runs/latest');
      expect(replayed.stderr).toContain('RETRY=***');
      expect(replayed.stdout).toContain('INVALID: duplicated element');
    },
    400_000,
  );

  it.skipIf(isSkipped)('is noticed by init, and refused if it could reach the host', async () => {
    await using place = await workplace();
    const file = (more: string) =>
      `services:\n  db: { image: db, expose: [5432] }\n  web1: { image: web, ports: ['80:8080'], depends_on: [db]${more} }\n  web2: { image: web }\n`;
    await writeFile(join(place.path, 'compose.yaml'), file(''));
    await runIn(place.path, ['init']);
    expect(await readFile(join(place.path, 'store.mjs'), 'utf8')).toMatch(
      /compose: '.\/compose.yaml',\n.*\n {2}clients: 'web:8080',/,
    );
    expect((await place.start('gate', '--dry-run')).exitCode).toBe(exitCodes.valid);
    await writeFile(join(place.path, 'compose.yaml'), file(', privileged: true'));
    const refused = await place.start('test', 'register', '--system', './store.mjs');
    expect(refused.exitCode).toBe(exitCodes.usage);
    expect(refused.stderr).toContain('services.web1.privileged is refused');
  });
});
