import { afterEach, expect, it, vi } from 'vitest';
import { inheritedVariables } from './node-variables.ts';

afterEach(() => vi.unstubAllEnvs());

it('passes on the common and the named variables, with /usr/sbin on the PATH', () => {
  const shell = { PATH: '/usr/bin:/bin', LANG: 'C', REGION: 'west', CLOUD_TOKEN: 'unrelated' };
  for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
  const inherited = inheritedVariables(['REGION', 'NEVER_SET']);
  expect(inherited).toMatchObject({ PATH: '/usr/bin:/bin:/usr/sbin:/sbin', LANG: 'C', REGION: 'west' });
  expect(inherited).not.toHaveProperty('CLOUD_TOKEN');
  expect(inherited).not.toHaveProperty('NEVER_SET');
});
