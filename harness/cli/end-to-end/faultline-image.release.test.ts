// The manual's command for fuzzing in Faultline's container. With FAULTLINE_LONG it runs, in an image from a checkout without binaries.

import { randomBytes } from 'node:crypto';
import { cp, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { root } from '../../repository/documents.fixture.ts';
import { containerOptions } from '../../simulator/isolation-advice.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { documentedFuzzCommand, unsyncedImageFiles } from './faultline-image.fixture.ts';

it('the documented command has exactly the options that the simulator advises', () => {
  expect(documentedFuzzCommand().replaceAll(/\s*\\\n\s*/g, ' ')).toContain(
    `docker run --rm -v "$PWD:/work" -v faultline:/root ${containerOptions(true)} faultline fuzz `,
  );
});

/** What a checkout on a Mac does not have, and what the image does not need. */
const leftOut = ['faultline-simulator', 'faultline-clock', 'faultline-capture', 'node_modules', '.git'];

await describeDocker("Faultline's image", () => {
  it.skipIf(process.env['FAULTLINE_LONG'] === undefined)(
    'compiles its binaries, and finds a bug with the documented command (needs FAULTLINE_LONG)',
    { timeout: 1_800_000 },
    async () => {
      await using checkout = await workplace();
      await using project = await workplace();
      await cp(root, checkout.path, { recursive: true, filter: (path) => !leftOut.includes(basename(path)) });
      const image = `faultline-test-${randomBytes(4).toString('hex')}`;
      const shell = (script: string) =>
        execa('sh', ['-ec', script], { cwd: project.path, all: true, reject: false });
      await execa('musl-gcc', ['-static', '-o', 'static', join(root, 'docker/testdata/file-store.c')], {
        cwd: project.path,
      });
      for (const [name, text] of Object.entries(unsyncedImageFiles))
        await writeFile(join(project.path, name), text);
      try {
        await execa(join(checkout.path, 'docker/faultline-image.sh'), [image], {
          env: { NODE_EXTRA_CA_CERTS: process.env['FAULTLINE_TEST_CA_CERTS'] },
        });
        await shell(`docker build -t ${image}:store . && docker save -o store.tar ${image}:store`);
        const command = documentedFuzzCommand().replaceAll('faultline', image);
        const fuzz = await shell(command);
        expect(fuzz.exitCode, fuzz.all).toBe(exitCodes.violation);
        expect(fuzz.all).not.toContain('start the container with');
        const [, run] = /Replay: .* replay (\S+)/.exec(fuzz.stdout) ?? [];
        const replay = await shell(command.replace(/ fuzz [^]*/, ` replay ${run}`));
        expect(replay.all).toContain('The replay is identical');
      } finally {
        // The container's files belong to root.
        await shell(`docker run --rm -v "$PWD:/work" --entrypoint find ${image} /work -mindepth 1 -delete`);
        await shell(`docker rmi ${image} ${image}:store; docker volume rm ${image}`);
      }
    },
  );
});
