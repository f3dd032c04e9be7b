// Upgrades a Compose project from one tag of its image to another, and back.

import { expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { busyboxProject, useBusyboxImage } from './busybox-project.fixture.ts';

const isSkipped = await lacksCompose('upgrades of a Compose project');

await describeDocker('a Compose project with versions', (engine) => {
  const image = useBusyboxImage(engine, ['1', '2']);

  it.skipIf(isSkipped).each(['docker', 'sim'])(
    'keeps its volume in %s, and blames the downgrade for a crash',
    async (environment) => {
      await using project = await busyboxProject(image);
      const { exitCode, stdout, stderr } = await project.testWith(
        `--system ./upgrade.mjs --env ${environment} --stop-on-crash --without rerun`,
        ['store'],
        ['upgrade'],
        [['upgrade'], ['downgrade']],
      );
      expect(exitCode, stdout + stderr).toBe(exitCodes.violation);
      expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
        /store crashed on 1, after a downgrade from 2, .*canDowngrade/,
      );
      const starts = (await project.read('nodes/store/log.txt')).match(/(?<=starts on )\d/g);
      expect(starts?.slice(0, 3)).toEqual(['1', '2', '1']);
    },
    400_000,
  );
});
