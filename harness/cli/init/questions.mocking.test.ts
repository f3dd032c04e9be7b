import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { commandDirectory } from '../end-to-end/tool-in-process.fixture.ts';

vi.mock('../../terminal/prompt.ts', async (original) => ({
  ...(await original<object>()),
  canPrompt: () => true,
}));

it("init's questions fit 80 columns", async () => {
  const pressEnter = () => new PassThrough().end('\n') as unknown as typeof process.stdin;
  using _ = vi.spyOn(process, 'stdin', 'get').mockImplementation(pressEnter);
  await using project = await commandDirectory();
  const { stderr, exitCode } = await project.start('init');
  expect(stderr).toMatch(/What do you want to test\?.*actions.*Which language/s);
  expect(stderr.split('\n').filter((line) => line.length > 80)).toEqual([]);
  expect(exitCode).toBe(0);
});
