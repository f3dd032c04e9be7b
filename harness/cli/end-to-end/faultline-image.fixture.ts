// The manual's command for fuzzing in Faultline's container, and a project for it.

import { readPages } from '../../documents.fixture.ts';
import { fileStoreAdapter, scratchDockerfile } from './store-images.fixture.ts';

export function documentedFuzzCommand(): string {
  const { blocks = [] } = readPages().find(({ path }) => path === 'docs/simulator-and-fuzzing.md') ?? {};
  return blocks.find(({ text }) => text.startsWith('docker run'))?.text ?? '';
}

/** A store that loses writes. Its image has its own user, because tracing another user's process needs SYS_PTRACE. */
export const unsyncedImageFiles = {
  Dockerfile: `${scratchDockerfile(1)}USER 77\nENV STORE_SYNC=no\n`,
  'store.mjs': fileStoreAdapter(
    'store',
    "image: 'store', start: ({ listen, data }) => [listen.client, data]",
  ),
};
