// Compose projects whose services run a small image, and shell commands that log what they see.

import { randomBytes } from 'node:crypto';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll } from 'vitest';
import type { Engine } from '../../../docker/engine/engine.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const files = join(import.meta.dirname, 'testdata/busybox');
const gapMs = 1_000;

export type FaultCall = readonly [f: string, value?: unknown];

/** Builds the image with these tags before the suite, and removes it afterward. Returns its name. */
export function useBusyboxImage(engine: Engine, tags: readonly string[]): string {
  const image = `faultline-test-busybox-${randomBytes(4).toString('hex')}`;
  beforeAll(async () => {
    const { name } = await helperImage(engine);
    const inFiles = execa({ cwd: files, env: { DOCKER_BUILDKIT: '0' } });
    for (const tag of tags)
      await inFiles`docker build --build-arg BASE=${name} --build-arg VERSION=${tag} --label ${image} --tag ${image}:${tag} .`;
  }, 600_000);
  afterAll(async () => {
    await execa('docker', ['rmi', ...tags.map((tag) => `${image}:${tag}`)]);
  });
  return image;
}

export async function busyboxProject(image: string) {
  const place = await workplace();
  await cp(files, place.path, { recursive: true });
  const run = (line: string) =>
    place.startWith({ IMAGE: image, XDG_CACHE_HOME: join(place.path, 'cache') }, ...line.split(' '));
  const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
  /** A run with `--faults` lasts until its last call, however busy the machine is. */
  const testWith = async (
    flags: string,
    nodes: readonly string[],
    faults: readonly string[],
    calls: readonly FaultCall[],
  ) => {
    const timed = calls.map(([f, value], i) => ({ atMs: i * gapMs, tookMs: 0, f, value }));
    const recording = { format: 1, nodes, faults, seed: 1, lengthMs: calls.length * gapMs, calls: timed };
    await writeFile(join(place.path, 'faults.json'), JSON.stringify(recording));
    return run(
      `test actions ${flags} --seed 1 --rate 5 --warm-up 1s --faults faults.json ${patient.join(' ')}`,
    );
  };
  return { ...place, run, read, testWith };
}
