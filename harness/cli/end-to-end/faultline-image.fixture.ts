// The manual's command for fuzzing in Faultline's container, and a project for it.

import { readSection } from '../../repository/documents.fixture.ts';
import { fileStoreAdapter, scratchDockerfile } from './store-images.fixture.ts';

export function documentedFuzzCommand(): string {
  const { blocks } = readSection('docs/reference/docker.md#faultline-in-a-container');
  return blocks.find(({ text }) => text.includes('faultline fuzz'))?.text ?? '';
}

/** A store that loses writes. Its image has its own user, because tracing another user's process needs SYS_PTRACE. */
export const unsyncedImageFiles = {
  Dockerfile: `${scratchDockerfile(1)}USER 77\nENV STORE_SYNC=no\n`,
  'store.mjs': fileStoreAdapter(
    'store',
    "image: 'store', start: ({ listen, data }) => [listen.client, data]",
  ),
};
