// What the tests in the x86-64 guest share: a small static store, and its scratch images on the guest's Docker engine.

import { existsSync } from 'node:fs';
import { chmod, mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { Engine } from '../../../docker/engine/engine.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import type { Guest } from './guest.fixture.ts';
import { fileStoreAdapter, scratchDockerfile } from './store-images.fixture.ts';

/** Adapters, as the guest sees them. */
export const stores = {
  image: '/mnt/store/image.mjs',
  /** A binary that loses acknowledged writes with the power. */
  unsynced: '/mnt/store/unsynced.mjs',
} as const;

export async function shareStores({ share }: Guest): Promise<void> {
  const directory = join(share, 'store');
  await mkdir(directory, { recursive: true });
  const source = scriptPath('../docker/testdata/file-store.c');
  await execa('musl-gcc', ['-static', '-o', join(directory, 'static'), source]);
  const files = {
    'Dockerfile.1': scratchDockerfile(1),
    'Dockerfile.2': scratchDockerfile(2),
    'image.mjs': fileStoreAdapter(
      'image',
      "image: 'file-store', versions: ['1', '2'], start: ({ listen, data }) => [listen.client, data]",
    ),
    'unsynced.mjs': fileStoreAdapter(
      'unsynced',
      "start: ({ listen, data }) => ['env', 'STORE_SYNC=no', '/mnt/store/static', listen.client, data]",
    ),
  };
  for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
}

/** Runs use it without being told, because the guest has no other. */
const baseImage = 'faultline-base:debian';

/** Gives the engine the base image and the store's images, unless it has them. */
export async function loadImages(guest: Guest): Promise<void> {
  const archive = join(guest.share, 'base.tar');
  if (!existsSync(archive)) {
    // The guest has no network, so its base needs every package.
    await execa('docker', [
      'save',
      '--output',
      `${archive}.new`,
      (await helperImage(await Engine.open())).name,
    ]);
    await chmod(`${archive}.new`, 0o644);
    await rename(`${archive}.new`, archive);
  }
  await guest.check(`has() { docker image inspect "$1" >/dev/null 2>&1; }
has ${baseImage} || docker tag "$(docker load --quiet --input /mnt/base.tar | sed 's/^Loaded image: //')" ${baseImage}
for release in 1 2; do
  has file-store:$release || DOCKER_BUILDKIT=0 docker build --quiet --tag file-store:$release --file /mnt/store/Dockerfile.$release /mnt/store
done`);
}

/** A script that lists what a run in Docker has created, one kind in the first word of each line. */
export const listLeftovers = `docker ps --all --format 'container {{.Names}}'
docker volume ls --format 'volume {{.Name}}'
docker network ls --filter name=faultline --format 'network {{.Name}}'
sudo losetup --noheadings --output NAME | sed 's/^/loop /'
pgrep --list-full --exact 'node(-MainThread)?' | sed 's/^/process /'`;
