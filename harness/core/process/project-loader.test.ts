import { expect, it, onTestFinished, vi } from 'vitest';
import { loaderState, parsePreloads, projectLoader, splitNodeOptions } from './project-loader.ts';

it('finds the preloads among other flags, and makes their paths absolute', () => {
  const options = String.raw`--inspect --import tsx  -r "./a \"b.cjs" --loader="../c d.mjs" --no-warnings`;
  expect(parsePreloads(splitNodeOptions(options), '/project/tests')).toEqual([
    { flag: '--import', specifier: 'tsx' },
    { flag: '-r', specifier: '/project/tests/a "b.cjs' },
    { flag: '--loader', specifier: 'file:///project/c%20d.mjs' },
  ]);
});

it('passes nothing on until a loader has compiled a file', () => {
  onTestFinished(() => {
    vi.unstubAllEnvs();
    loaderState.hasCompiled = false;
  });
  vi.stubEnv('NODE_OPTIONS', '--import=tsx');
  vi.stubEnv('TSX_TSCONFIG_PATH', 'other.json');
  expect(projectLoader()).toEqual({ inherited: [], fromCommandLine: [], variables: {} });
  loaderState.hasCompiled = true;
  expect(projectLoader()).toMatchObject({
    inherited: [{ flag: '--import', specifier: 'tsx' }],
    variables: { TSX_TSCONFIG_PATH: 'other.json' },
  });
});
