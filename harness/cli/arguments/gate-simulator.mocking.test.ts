import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';

vi.mock('../container/simulate-somewhere.ts', async (original) => ({
  ...(await original<object>()),
  simulateSomewhere: async ({ stores }: { stores: unknown[] }) =>
    stores.length > 0 ? 'ptrace is denied' : undefined,
}));

it.each([
  ['{}', 'ptrace is denied'],
  ["{ environment: 'local' }", undefined],
])('without a simulator, a gate with the fuzz entry %s is blocked by: %s', async (fuzz, blockedBy) => {
  await using project = await commandDirectory();
  await project.start('init');
  const config = `export default { fuzz: { system: './store.mjs', ...${fuzz} } };`;
  await writeFile(join(project.path, 'faultline.config.mjs'), config);
  const { stdout, stderr } = await project.start('gate', '--dry-run', '--json');
  expect(JSON.parse(stdout).blockedBy, stderr).toBe(blockedBy);
});
