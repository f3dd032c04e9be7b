import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeDocker } from '../engine.fixture.ts';
import { ensureStoreImage } from './store-image.ts';

await describeDocker("a user's Dockerfile", (engine) => {
  it('is built again when its FROM image has changed, and only then', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-from-'));
    const repo = `faultline-test-from-${process.pid}`;
    const made = new Set<string>();
    onTestFinished(async () => {
      for (const id of [...made].toReversed())
        await engine.find('remove an image', (docker) => docker.getImage(id).remove({ force: true }));
      await rm(directory, { recursive: true });
    });
    const build = async (text: string) => {
      const dockerfile = join(directory, 'Dockerfile');
      await writeFile(dockerfile, text);
      const options = { note: () => {}, signal: new AbortController().signal };
      const image = await ensureStoreImage(engine, 'app', { images: ['app'], dockerfile }, options);
      made.add(image.id);
      return image;
    };
    const app = `ARG PARENT=${repo}\nFROM $PARENT\nENV MODE=test\n`;
    for (const RELEASE of ['1', '2']) {
      const parent = await build(`FROM scratch\nENV RELEASE=${RELEASE} OWNER=${repo}\nWORKDIR /data\n`);
      await engine.attempt('move the tag', (docker) => docker.getImage(parent.id).tag({ repo }));
      const { id, config } = await build(app);
      expect(config.env).toMatchObject({ RELEASE, MODE: 'test' });
      expect((await build(app)).id).toBe(id);
    }
  }, 300_000);
});
