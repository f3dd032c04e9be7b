import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { composeRecord } from '../../../docker/compose/compose-record.ts';
import { rememberStart } from '../../core/started-here.ts';
import { adoptComposeVariables, describeProjectChanges, readComposeRecord } from './compose-file.ts';

/** Format 1, as a run stores it. Later versions must read it. */
const stored = `{
  "format": 1,
  "variables": { "SHOP_RETRIES": "3" },
  "config": { "name": "shop", "services": { "app": { "image": "app:1", "environment": { "RETRIES": "3", "PASSWORD": "***" } } } }
}`;

/** Format 2, from a machine whose key is `example`. */
const storedEncrypted = `{
  "format": 2,
  "variables": {
    "SHOP_RETRIES": "***"
  },
  "config": {
    "services": {
      "app": {
        "image": "app:1",
        "environment": "***"
      }
    }
  },
  "checksum": "f38",
  "encrypted": "6b6d9e98dafd5be65c3a8be7.a41a4128465f7c74cbd182072fb739d7.9118e552a0938cf0893e072fbbc2a6bb8777099e7c1f400c17b888a8f31d7f833d36ad1957185826ddfafa97c8bd8e9a43ab9e7676fec3b135b0920ce8930409281646c6a32d18463b5b4fd4ff0e387d875869a388d6af4bf5998289eccd9ea4ca66ac53369dd3da470add0d38842bb6a978324d4314ab36d4605085a6993cf04c799dd211707e3324ec09fc"
}`;

async function storeRun(record: string): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  vi.stubEnv('XDG_STATE_HOME', directory);
  vi.stubEnv('FAULTLINE_COMPOSE_VARIABLES', '{}');
  await writeFile(join(directory, 'compose.json'), record);
  return directory;
}

it("uses a stored run's variables only if they were used on this machine, and the shell does not set them", async () => {
  const directory = await storeRun(stored);
  expect(adoptComposeVariables(directory)).toContain('had SHOP_RETRIES=3; set that');
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{}');

  rememberStart(['compose variables', { SHOP_RETRIES: '3' }]);
  expect(adoptComposeVariables(directory)).toMatch(/^Using .* SHOP_RETRIES=3$/);
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{"SHOP_RETRIES":"3"}');

  vi.stubEnv('SHOP_RETRIES', '0');
  expect(adoptComposeVariables(directory)).toBeUndefined();
});

function changesSince(directory: string, RETRIES: string, conf = 'sync on'): string | undefined {
  const config = { services: { app: { image: 'app:1', environment: { RETRIES } } } };
  const now = composeRecord({ config, directory, variables: {}, mountedFiles: { 'app.conf': conf } });
  return describeProjectChanges(readComposeRecord(directory), now);
}

it('reuses variables and names what has changed, on the machine that made the run', async () => {
  const directory = await storeRun(storedEncrypted);
  await mkdir(join(directory, 'faultline/started'), { recursive: true });
  await writeFile(join(directory, 'faultline/started/key'), 'example');
  expect(adoptComposeVariables(directory)).toBe("Using the run's variables for Compose: SHOP_RETRIES=***");
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{"SHOP_RETRIES":"3"}');
  expect(changesSince(directory, '3')).toBeUndefined();
  expect(changesSince(directory, '4', 'sync off')).toBe('app.conf, app.environment.RETRIES');
});

it('learns no value on another machine, but notices a change', async () => {
  const directory = await storeRun(storedEncrypted);
  expect(adoptComposeVariables(directory)).toContain('had SHOP_RETRIES=***; set that');
  expect(process.env['FAULTLINE_COMPOSE_VARIABLES']).toBe('{}');
  expect(changesSince(directory, '3')).toBeUndefined();
  expect(changesSince(directory, '4')).toBe("a service's image, command or environment");
});
