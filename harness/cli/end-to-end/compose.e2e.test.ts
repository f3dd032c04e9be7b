// End-to-end tests of what a Compose file may ask for, and of `init` beside one. Startup and faults are in roles.test.ts.

import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

const isSkipped = await lacksCompose('Compose keys');

await describeDocker('the keys of a Compose file', (engine) => {
  let BASE = '';
  beforeAll(async () => {
    BASE = (await helperImage(engine)).name;
  }, 600_000);

  it.skipIf(isSkipped).each([
    ['docker', 'kill'],
    ['sim', 'power'],
  ])(
    'share a file, resolve names, and empty a tmpfs in %s after %s',
    async (environment, fault) => {
      await using place = await workplace();
      await cp(join(import.meta.dirname, 'testdata/tiers'), place.path, { recursive: true });
      const line = `test set --system ./keys.mjs --env ${environment} --nemesis ${fault}:constructor --rate 10 --seed 1 --time-limit 6s --nemesis-interval 1s --start-timeout 3m`;
      const ended = await place.startWith(
        { BASE },
        ...line.split(' '),
        ...(environment === 'sim' ? [] : patient),
      );
      expect(ended.exitCode, ended.stdout + ended.stderr).toBe(exitCodes.valid);
      const log = await readFile(
        join(place.path, 'faultline-runs/latest/nodes/constructor-service/log.txt'),
        'utf8',
      );
      // The greeting is a secret of the project too, so the log masks it.
      const seen = 'sees: *** appended / /run: secrets /scratch: / 750 4 127.0.0.7';
      expect(
        log
          .replaceAll(/\*+/g, '***')
          .match(/sees: .*/g)
          ?.slice(0, 2),
      ).toEqual([seen, seen]);
      expect(await readFile(join(place.path, 'conf/greeting'), 'utf8')).toBe('from the host\n');
      const copies = await execa('find', ['faultline-runs', '-name', 'server.mjs'], { cwd: place.path });
      expect(copies.stdout).toBe('');
    },
    400_000,
  );
});

it.skipIf(isSkipped)(
  'init reads the override file, lists candidates, and plans tests that fit one service',
  async () => {
    await using place = await workplace();
    const read = (file: string) => readFile(join(place.path, file), 'utf8');
    await writeFile(join(place.path, 'docker-compose.yaml'), 'services: { kv: { image: kv } }');
    await writeFile(join(place.path, 'compose.override.yml'), 'services: { kv: { expose: [1, 2] } }');
    const { stderr } = await runIn(place.path, ['init', '--object', 'register', '--ci', 'gitlab']);
    expect(stderr).toContain("check it:\n  clients: 'kv:1',\n  clients: 'kv:2',");
    expect(await read('store.mjs')).toContain(
      "compose: ['./docker-compose.yaml', './compose.override.yml'],",
    );
    expect(await read('store.mjs')).toContain('// egress: true,');
    const files = ['.gitlab-ci.yml', 'faultline.config.mjs'];
    const written = await Promise.all(files.map(read));
    expect(written[0]).toMatch(/-dind\n.*DOCKER_HOST.*install .*docker-compose\n/s);

    for (const file of files) await rm(join(place.path, file));
    const planned = await place.start('gate', 'register', '--system', './store.mjs', '--dry-run');
    expect(planned.stdout, planned.stderr).toContain('kill,pause');
    await runIn(place.path, ['init', '--ci', 'gitlab']);
    expect(await Promise.all(files.map(read))).toEqual(written);
  },
);
