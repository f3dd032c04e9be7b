import { existsSync } from 'node:fs';
import { execa } from 'execa';
import { expect, it } from 'vitest';

it('is removed after kill -9', async () => {
  const script = `
    import { writeFileSync } from 'node:fs';
    import { makeTraceDirectory } from '${new URL('trace-directory.ts', import.meta.url).href}';
    const { path } = await makeTraceDirectory();
    writeFileSync(path + '/calls.txt', 'secret');
    writeFileSync(1, path);
    process.kill(process.pid, 'SIGKILL');`;
  const { stdout } = await execa(process.execPath, ['--input-type=module', '-e', script], { reject: false });
  expect(stdout).toContain('faultline-traces-');
  await expect.poll(() => existsSync(stdout), { timeout: 30_000 }).toBe(false);
});
