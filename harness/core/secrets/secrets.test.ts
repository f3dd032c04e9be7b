import { expect, it } from 'vitest';
import { passwordsIn, secretsOfVariable } from './find-secrets.ts';
import { addPublicNames, addSecrets, maskSecrets, maskTexts } from './known-secrets.ts';

it.each([
  ['STORE_PASSWORD', 'swordfish', ['swordfish']],
  ['STORE_PASSWORD', 'x7Kq2', ['x7Kq2']],
  ['STORE_PASSWORD', 'test', []],
  ['AUTH_TIMEOUT', '100ms', []],
  ['KEY_ENCODING', 'utf8', []],
  ['BYPASS_RATIO', '0.25', []],
  ['LOGIN', 'madeup-s3cret-77', ['madeup-s3cret-77']],
  ['DATABASE', 'db://app:hunter2@db/main', ['hunter2']],
  ['DATABASE', 'Host=db;Password=hunter2;Port=1', ['hunter2']],
  ['TRAIT', 'destroys-values', []],
  ['PORT', '80', []],
  ['DATABASE', '127.0.0.1:5432', []],
  ['KEYS', '1000000', []],
  ['AUTH', 'none', []],
  ['TLS_KEY', '/etc/store/key.pem', []],
  ['AUTH_MODE', 'password', []],
])('%s=%s has the secrets %j', (name, value, secrets) => {
  expect(secretsOfVariable(name, value)).toEqual(secrets);
});

it('finds the passwords of a command', () => {
  expect(passwordsIn('redis-server --requirepass hunter2 --port 6379')).toEqual(['hunter2']);
});

it('masks each spelling of a secret, and the password of any URL', () => {
  addSecrets(['p@ss "w0rd"']);
  const text = 'p@ss "w0rd", p%40ss%20%22w0rd%22, p@ss \\"w0rd\\", db://app:x@db, http://db:80/a@b';
  expect(maskSecrets(text)).toBe('***, ***, ***, db://app:***@db, http://db:80/a@b');
});

it.each(['me', 'app', 'root'])('masks the password in a Basic credential of %s', (user) => {
  addSecrets(['tr0ub4dor&3']);
  const credential = btoa(`${user}:tr0ub4dor&3`);
  const [before = '', after] = maskSecrets(credential).split('***');
  // At most one character on each side has some bits of the password.
  expect(atob(before.padEnd(8, 'A')).slice(0, user.length + 1)).toBe(`${user}:`);
  expect(before.length).toBeLessThanOrEqual(Math.ceil(((user.length + 1) * 4) / 3));
  expect(after).toMatch(/^.?=*$/);
});

it('leaves names, tags and longer words as they are', () => {
  addSecrets(['startup', 'postgres']);
  addPublicNames(['postgres']);
  const exit = { stage: 'startup', file: 'nodes/postgres/log.txt', lines: ['startups'], code: 1 };
  expect(maskTexts(exit)).toBe(exit);
  expect(maskTexts({ ...exit, lines: ['login with startup'] })).toEqual({
    ...exit,
    lines: ['login with ***'],
  });
});
