import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { rememberStart } from '../../core/started-here.ts';
import { adoptComposeVariables } from './compose-file.ts';

/** Format 1, as a run stores it. Later versions must read it. */
const stored = `{
  "format": 1,
  "variables": { "SHOP_RETRIES": "3" },
  "config": { "name": "shop", "services": { "app": { "image": "app:1", "environment": { "RETRIES": "3", "PASSWORD": "***" } } } }
}`;

it("uses a stored run's variables only if they were used on this machine, and the shell does not set them", async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  vi.stubEnv('XDG_STATE_HOME', directory);
  vi.stubEnv('FAULTLINE_COMPOSE_VARIABLES', '{}');
  await writeFile(join(directory, 'compose.json'), stored);

  expect(adoptComposeVariables(directory)).toContain('had SHOP_RETRIES=3; set that');
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{}');

  rememberStart(['compose variables', { SHOP_RETRIES: '3' }]);
  expect(adoptComposeVariables(directory)).toMatch(/^Using .* SHOP_RETRIES=3$/);
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{"SHOP_RETRIES":"3"}');

  vi.stubEnv('SHOP_RETRIES', '0');
  expect(adoptComposeVariables(directory)).toBeUndefined();
});
