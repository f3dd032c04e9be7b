import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Engine } from '../engine/engine.ts';
import { inputsLabel } from '../engine/labels.ts';
import { describeDocker } from '../engine.fixture.ts';
import { ensureBase } from './base-image.ts';
import { BuildProgress } from './build-progress.ts';
import { ensureImage } from './image.ts';
import { type BuildInputs, imageInputs, inputsDigest } from './image-inputs.ts';
import { tarball } from './tarball.ts';

const signal = new AbortController().signal;
const note = () => undefined;

describe('the digest of the inputs', () => {
  const inputs: BuildInputs = {
    dockerfile: 'FROM x\n',
    files: [{ path: 'a', content: Buffer.from('bc') }],
  };

  it('changes only with the base, the Dockerfile, a path or a content', () => {
    const digests = [
      inputsDigest(inputs, '1'),
      inputsDigest(inputs, '2'),
      inputsDigest({ ...inputs, dockerfile: 'FROM y\n' }, '1'),
      inputsDigest({ ...inputs, files: [{ path: 'ab', content: Buffer.from('c') }] }, '1'),
      inputsDigest({ ...inputs, files: [{ path: 'a', content: Buffer.from('bd') }] }, '1'),
      inputsDigest({ ...inputs, files: [] }, '1'),
    ];
    expect(new Set(digests).size).toBe(digests.length);
    expect(inputsDigest(structuredClone({ ...inputs, files: [] }), '1')).toBe(digests.at(-1));
  });

  it('includes the programs', async () => {
    const { files } = await imageInputs('register');
    const paths = files.map(({ path }) => path);
    expect(paths).toContain('program/dist/cluster/built-in/server/main.js');
    expect(paths).toContain('program/dist/docker/helper/main.js');
  });
});

describe('the progress of a build', () => {
  it('has a line for each step, and the id of the image', () => {
    const said: string[] = [];
    const progress = new BuildProgress((text) => said.push(text));
    progress.add({ stream: 'Step 1/2 : FROM base' });
    progress.add({ stream: '\n' });
    progress.add({ stream: ' ---> 1a2b\nStep 2/2 : USER root\n' });
    progress.add({ aux: { ID: 'sha256:1' } });
    progress.add({ stream: 'Successfully built 1\n' });
    expect(said).toEqual(['step 1 of 2 (FROM base)', 'step 2 of 2 (USER root)']);
    expect(progress.imageId('x', '')).toBe('sha256:1');
  });

  it('names the package that is installed, but not each of a hundred', () => {
    const said: string[] = [];
    const progress = new BuildProgress((text) => said.push(text));
    progress.add({ stream: '0 upgraded, 3 newly installed, 0 to remove and 4 not upgraded.\n' });
    for (const name of ['libpq5', 'postgresql-15', 'patroni'])
      progress.add({ stream: `Unpacking ${name} (1.0-1) ...\n` });
    expect(said).toEqual(['installing libpq5 (package 1 of 3)']);
  });

  it('fails if there is an error', () => {
    const progress = new BuildProgress(note);
    progress.add({ aux: { ID: 'sha256:1' } });
    progress.add({ stream: 'Step 2/2 : RUN false\n', error: 'returned a non-zero code: 1' });
    expect(() => progress.imageId('x', '')).toThrow(
      'could not build the image x: step 2 of 2 (RUN false) failed: returned a non-zero code: 1',
    );
  });
});

await describeDocker('an image on a real engine', (engine) => {
  const made = new Set<string>();
  const base = 'faultline-test-base:no-user';

  async function buildFrom(dockerfile: string, tag: string): Promise<void> {
    const context = tarball([{ path: 'Dockerfile', content: Buffer.from(dockerfile) }]);
    await engine.attempt('build', async (docker) => {
      const stream = await docker.buildImage(Readable.from([context]), { t: tag });
      await new Promise((resolve) => docker.modem.followProgress(stream, resolve));
    });
  }

  async function runIn(image: string, script: string): Promise<string> {
    return engine.attempt(
      'run a script',
      async (docker) => {
        // With AutoRemove, the container could be gone before the wait for it begins.
        const container = await docker.createContainer({
          Image: image,
          Cmd: ['sh', '-ec', script],
          Tty: true,
          User: '1000:1000',
          HostConfig: { NetworkMode: 'none' },
        });
        try {
          await container.start();
          await container.wait();
          return String(await container.logs({ stdout: true, stderr: true }));
        } finally {
          await container.remove({ force: true });
        }
      },
      60_000,
    );
  }

  beforeAll(async () => {
    // This image is kept, since other tests may be using it.
    const { name } = await ensureImage(engine, { software: 'register', note, signal });
    // No user has the ID of the nodes' user, as in Debian's own images.
    await buildFrom(`FROM ${name}\nRUN userdel faultline && rm -r /opt/faultline\n`, base);
  }, 900_000);

  afterAll(async () => {
    for (const image of [...made, base]) {
      await engine
        .find('remove an image', (docker) => docker.getImage(image).remove())
        .catch(() => undefined);
    }
  }, 120_000);

  it('is built only once', async () => {
    const first = await ensureImage(engine, { software: 'register', note, signal });
    const steps: string[] = [];
    const second = await ensureImage(engine, {
      software: 'register',
      note: (step) => void steps.push(step),
      signal,
    });
    expect(second).toEqual(first);
    expect(steps.filter((step) => step.includes('building'))).toEqual([]);
    const inspected = await engine.attempt('look', (docker) => docker.getImage(first.id).inspect());
    expect(inspected.Config.Labels[inputsLabel]).toBe(first.digestOfInputs);
  }, 300_000);

  it("is built on the user's Dockerfile", async () => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-base-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const dockerfile = join(directory, 'Dockerfile');
    await writeFile(dockerfile, `FROM ${base}\nRUN echo no store; exit 7\n`);
    await expect(ensureImage(engine, { software: { dockerfile }, note, signal })).rejects.toThrow('no store');
  }, 300_000);

  it('has a user that owns its directories, and a working program', async () => {
    const { id } = await ensureImage(engine, { software: 'register', note, signal });
    const said = await runIn(
      id,
      `id -un; touch /data/x /run/faultline/x; ! touch /opt/faultline/x 2>/dev/null
       node /opt/faultline/dist/cluster/built-in/server/main.js 2>&1 || true
       for tool in iptables tc mkfs.ext4 /.faultline/bin/sh; do command -v $tool >/dev/null; done
       ls /usr/lib/*/faketime/libfaketime.so.1 >/dev/null; echo complete`,
    );
    expect(said).toMatch(/^faultline\s+--id is missing\s+complete\s*$/);
  }, 300_000);

  it('accepts a base image without a user', async () => {
    // Two runs may begin at once.
    const both = await Promise.all(
      [1, 2].map(() => ensureImage(engine, { software: 'register', base, note, signal })),
    );
    for (const { id, name } of both) {
      made.add(name).add(id);
      expect(await runIn(id, 'id -un; id -gn; touch /data/x; echo written')).toMatch(
        /^faultline\s+faultline\s+written\s*$/,
      );
    }
  }, 300_000);

  it('cannot be built on a base without Node', async () => {
    const bare = 'faultline-test-base:bare';
    made.add(bare);
    await buildFrom(`FROM ${await defaultBase(engine)}\nENV PATH=/usr/sbin:/usr/bin:/sbin:/bin\n`, bare);
    await expect(ensureImage(engine, { software: 'register', base: bare, note, signal })).rejects.toThrow(
      /step 4 of \d+ .* failed: the base image has no node in its PATH; .* pass it with --image instead of --base-image$/,
    );
  }, 300_000);
});

/** The base of the image under test. */
async function defaultBase(engine: Engine): Promise<string> {
  return (await ensureBase(engine, { note, signal })).name;
}
