import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Engine } from '../engine/engine.ts';
import { baseToPull, defaultBase, ensureBase } from './base-image.ts';

beforeEach(() => void vi.stubEnv('FAULTLINE_BASE_IMAGE', ''));
afterEach(() => void vi.unstubAllEnvs());

function engineWith(images: readonly string[]): Engine {
  const getImage = (name: string) => ({ inspect: () => (images.includes(name) ? { Id: name } : undefined) });
  return { find: async (_: string, look: (docker: object) => unknown) => look({ getImage }) } as never;
}

it.each([
  [13, '26.1.0', 'node:26-trixie-slim'],
  [13, '27.0.0', 'node:27-trixie-slim'],
  [12, '26.0.0', 'node:26-bookworm-slim'],
] as const)('the default base for Debian %i and Node.js %s is %s', (debian, version, name) => {
  expect(defaultBase(debian, version)).toBe(name);
});

const standIns = ['faultline-base:debian', 'faultline-base:debian-12'];

it.each([
  [{}, [...standIns, defaultBase()], defaultBase()],
  [{}, standIns, 'faultline-base:debian'],
  [{ debian: 12 }, [...standIns, defaultBase()], 'faultline-base:debian-12'],
  [{ debian: 12 }, [...standIns, defaultBase(12)], defaultBase(12)],
  [{ debian: 12, asked: 'faultline-base:debian' }, standIns, 'faultline-base:debian-12'],
  [{ debian: 12, asked: 'ubuntu:24.04' }, [...standIns, 'ubuntu:24.04'], 'ubuntu:24.04'],
] as const)('the base for %j among %j is %s', async (choice, images, name) => {
  const options = { ...choice, note: () => {}, signal: new AbortController().signal };
  expect((await ensureBase(engineWith(images), options)).name).toBe(name);
});

it('a base with another release does not spare a pull', async () => {
  expect(await baseToPull(engineWith(['faultline-base:debian-12']), undefined)).toBe(defaultBase());
});
