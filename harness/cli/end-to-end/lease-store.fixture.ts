// Builds the Go store in testdata/lease-store into a temporary directory.

import { cp } from 'node:fs/promises';
import { execa } from 'execa';
import { scriptPath } from '../../core/process/script-path.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

export async function leaseStore(): Promise<Workplace> {
  const place = await workplace();
  await cp(scriptPath('../harness/cli/end-to-end/testdata/lease-store'), place.path, {
    recursive: true,
  });
  // A static binary also runs in containers.
  await execa('go', ['build', '-o', 'server', 'server.go'], { cwd: place.path, env: { CGO_ENABLED: '0' } });
  return place;
}
