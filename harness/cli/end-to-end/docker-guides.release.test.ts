// Follows the guides that need Docker with the installed package: writes their files, runs their commands and applies their diffs.

import { randomUUID } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { ensureToolbox } from '../../../docker/images/image.ts';
import { applyDiff, beginsAs, readSection, sessionsOf } from '../../repository/documents.fixture.ts';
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
    nodeImage = (await ensureToolbox(engine, { note: () => {}, signal: new AbortController().signal })).name;
    return () => place[Symbol.asyncDispose]();
  }, installTimeoutMs);

  const withTestImages = (text: string) =>
    text.replaceAll('node:22', nodeImage).replaceAll('my-store:1.4', tag);

  /** Follows the section with this anchor, and returns the exit code of each command. */
  async function follow(name: string): Promise<unknown[]> {
    const page = readSection(`docs/compose.md#${name}`);
    const cwd = join(project, name);
    await mkdir(cwd);
    const run = execa({ cwd, reject: false });
    await run('node', [bin, 'init']);
    const node = join(cwd, 'example-node.mjs');
    const exitCodes: unknown[] = [];
    for (const block of page.blocks) {
      if (block.file !== undefined) await writeFile(join(cwd, block.file), withTestImages(block.text));
      if (block.language === 'diff')
        await writeFile(node, applyDiff(await readFile(node, 'utf8'), block.text));
      for (const { command, output } of sessionsOf({ ...page, blocks: [block] })) {
        const [program = '', ...args] = withTestImages(command).split(' ');
        const isFaultline = program === 'faultline';
        const ran = await (isFaultline ? run('node', [bin, ...args]) : run(program, args));
        const printed = `${ran.stderr}\n${ran.stdout}`;
        expect(beginsAs(isFaultline ? printed : ran.stdout, output), printed).toBe(true);
        exitCodes.push(ran.exitCode);
      }
    }
    return exitCodes;
  }

  it.skipIf(isSkipped)(
    'the Compose project passes, and fails with its bug',
    { timeout: 900_000 },
    async () => {
      expect(await follow('test-a-compose-project')).toEqual([0, 1]);
    },
  );

  it('the image builds and passes', { timeout: 900_000 }, async () => {
    onTestFinished(async () => {
      await execa('docker', ['image', 'rm', tag], { reject: false });
    });
    expect(await follow('your-own-image')).toEqual([0, 0]);
  });
});
