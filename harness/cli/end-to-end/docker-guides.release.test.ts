// Follows the guides that need Docker with the installed package: writes their files, runs their commands and applies their diffs.

import { randomUUID } from 'node:crypto';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { readSection } from '../../repository/documents.fixture.ts';
import type { dockerSections } from '../../repository/examples.fixture.ts';
import { followPage } from '../../repository/follow-page.fixture.ts';
import { installPackage, installTimeoutMs } from '../../repository/package.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

const isSkipped = await lacksCompose('the Compose guide');

await describeDocker('the guides', (engine) => {
  const tag = `faultline-guide-${randomUUID()}:1.4`;
  let project = '';
  let bin = '';
  let nodeImage = '';

  beforeAll(async () => {
    const place = await workplace();
    project = place.path;
    ({ bin } = await installPackage(project));
    // It has Node.js, and needs no registry.
    nodeImage = (await helperImage(engine)).name;
    return () => place[Symbol.asyncDispose]();
  }, installTimeoutMs);

  const withTestImages = (text: string) =>
    text.replaceAll('node:26', nodeImage).replaceAll('my-store:1.4', tag);

  /** Follows this section, and returns the exit code of each command. */
  async function follow(link: (typeof dockerSections)[number]): Promise<unknown[]> {
    const cwd = await mkdtemp(join(project, 'guide-'));
    // That section tests the built-in register, which a project's store would replace.
    if (link !== 'docs/environments.md#run-a-test-in-docker') await execa('node', [bin, 'init'], { cwd });
    const steps = await followPage(readSection(link), { cwd, bin, adapt: withTestImages });
    return steps.map(({ exitCode }) => exitCode);
  }

  it.skipIf(isSkipped)(
    'the Compose project passes, and fails with its bug',
    { timeout: 900_000 },
    async () => {
      expect(await follow('docs/compose.md#test-a-compose-project')).toEqual([0, 1]);
    },
  );

  it.for([
    'docs/environments.md#run-a-test-in-docker',
    'docs/environments.md#run-your-own-system-in-docker',
  ] as const)('%s passes', { timeout: 900_000 }, async (link) => {
    expect(await follow(link)).toEqual([0]);
  });

  it('the image builds and passes', { timeout: 900_000 }, async () => {
    onTestFinished(async () => {
      await execa('docker', ['image', 'rm', tag], { reject: false });
    });
    expect(await follow('docs/images.md#your-own-image')).toEqual([0, 0]);
  });
});
