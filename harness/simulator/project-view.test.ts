import { expect, it } from 'vitest';
import { mapPaths, projectView } from './project-view.ts';
import { isSafePath, stablePath } from './search-path.ts';

const root = '/var/tmp/faultline-sim-00';

it('rewrites whole path components only, and prefers the innermost directory', () => {
  const mappings = [
    ['/src/app (1)/tests', '/shown/project'],
    ['/src/app (1)', '/shown'],
  ] as const;
  expect(mapPaths("--config=/src/app (1)/tests/a.conf '/src/app (1)/bin'", mappings)).toBe(
    "--config=/shown/project/a.conf '/shown/bin'",
  );
  for (const other of ['/src/app (1)-old/bin', '/mnt/src/app (1)/bin'])
    expect(mapPaths(other, mappings)).toBe(other);
});

it('shows a project under the same path wherever it is, and never moves a directory that holds the root', () => {
  const shown = (project: string, workingDirectory: string) =>
    projectView({ project, workingDirectory, home: '/home/a', root }).mappings.map(([, path]) => path);
  expect(shown('/home/a/app/tests', '/home/a/app')).toEqual(
    shown('/builds/42/checkout/tests', '/builds/42/checkout'),
  );
  expect(shown('/home/a/app/tests', '/home/a')).toEqual([`${root}/host/_/_/_/_project`]);
  expect(shown('/var/tmp', '/var/tmp')).toEqual([]);
});

it('gives npx and a direct start the same PATH', () => {
  expect(stablePath('/app/node_modules/.bin:/npm/lib/node-gyp-bin:/usr/bin:/no/such:/usr/bin')).toBe(
    '/usr/bin',
  );
});

it('takes no PATH from a foreign run that could lead to commands that came with it', () => {
  expect(isSafePath('/no/such/directory:/usr/local/bin:/etc', '/etc', root)).toBe(true);
  for (const directory of [
    '/etc',
    'artifact',
    '',
    '/usr/bin/../../etc',
    '/proc/self/cwd/x',
    `${root}/host/home/x`,
  ])
    expect(isSafePath(`${directory}:/usr/bin`, '/usr/bin', root), directory).toBe(false);
});
