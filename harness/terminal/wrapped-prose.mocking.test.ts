import { expect, it, onTestFinished, vi } from 'vitest';

it('prose fits the terminal with npx in it, wherever the line breaks', async () => {
  vi.stubEnv('npm_lifecycle_event', 'start');
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.resetModules();
  const { runnable, wrappedProse } = await import('./runnable-commands.ts');
  for (let width = 20; width < 60; width++) {
    const lines = runnable(
      wrappedProse('For a smaller test, run faultline why before you keep it.', width),
    ).split('\n');
    expect(lines.filter(({ length }) => length > width)).toEqual([]);
    expect(lines.join(' ')).toBe('For a smaller test, run npx faultline why before you keep it.');
  }
});
