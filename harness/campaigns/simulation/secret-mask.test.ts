import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { secretMaskOf } from './secret-mask.ts';

it('masks the variables that an adapter without Compose mentions', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  vi.stubEnv('SHOP_TOKEN', 'ripe-plum');
  onTestFinished(() => void vi.unstubAllEnvs());
  const system = join(directory, 'shop.mjs');
  writeFileSync(
    system,
    "export default { name: 'shop', start: () => ['true'], read: () => process.env.SHOP_TOKEN, write() {} };",
  );
  const mask = await secretMaskOf({ workload: 'register', system });
  expect(mask('AUTH ripe-plum GET k1')).toBe('AUTH *** GET k1');
});
