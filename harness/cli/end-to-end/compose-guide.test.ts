// Follows docs/compose.md with the installed package: writes its files, runs its commands and applies its fix.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { ensureToolbox } from '../../../docker/images/image.ts';
import { beginsAs, type Page, readPages, sessionsOf } from '../../documents.fixture.ts';
import { installPackage } from '../../package.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

const page = readPages().find(({ path }) => path === 'docs/compose.md') as Page;
const isSkipped = await lacksCompose('the Compose guide');

await describeDocker('the Compose guide', (engine) => {
  it.skipIf(isSkipped)('finds its bug, and passes with its fix', { timeout: 900_000 }, async () => {
    await using place = await workplace();
    const { bin } = await installPackage(place.path);
    // It has Node.js, and needs no registry.
    const image = await ensureToolbox(engine, { note: () => {}, signal: new AbortController().signal });
    const exitCodes: unknown[] = [];
    for (const block of page.blocks) {
      const { file, language, text } = block;
      if (file !== undefined) await writeFile(join(place.path, file), text.replaceAll('node:22', image.name));
      if (language === 'diff') {
        const server = join(place.path, 'server.mjs');
        const [before, after] = [text.replaceAll(/^[- ]/gm, ''), text.replaceAll(/^-.*\n|^ /gm, '')];
        await writeFile(server, (await readFile(server, 'utf8')).replace(before, after));
      }
      for (const { command, output } of sessionsOf({ ...page, blocks: [block] })) {
        const ran = await execa('node', [bin, ...command.split(' ').slice(1)], {
          cwd: place.path,
          reject: false,
        });
        const printed = `${ran.stderr}\n${ran.stdout}`;
        expect(beginsAs(printed, output), printed).toBe(true);
        exitCodes.push(ran.exitCode);
      }
    }
    expect(exitCodes).toEqual([1, 0]);
  });
});
