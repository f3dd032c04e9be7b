import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { composeServices } from './compose-services.ts';

it.each(['Dockerfile', 'dockerfile'])('finds a build file named %s, as Docker does', (name) => {
  const context = mkdtempSync(join(tmpdir(), 'faultline-build-'));
  onTestFinished(() => rmSync(context, { recursive: true }));
  writeFileSync(join(context, name), 'FROM scratch');
  const [service] = composeServices(
    { services: { db: { build: { context, dockerfile: 'Dockerfile' } } } },
    new Map(),
  );
  expect(readFileSync(service?.build?.dockerfile ?? '', 'utf8')).toBe('FROM scratch');
});
