import { expect, test } from 'vitest';
import { keysChangedBy } from './register-relay.ts';

test.each([
  ['GET', '/registers/x', '', []],
  ['PUT', '/registers/a%20b?session=1', '1', ['a b']],
  ['POST', '/registers/x/cas', '{"from":1,"to":2}', ['x']],
  ['POST', '/txn', '{"then":[{"op":"read","key":"x"}],"else":[{"op":"delete","key":"y"}]}', ['y']],
  ['POST', '/txn', 'not JSON', []],
])('%s %s %s', (method, url, body, keys) => {
  expect(keysChangedBy(method, url, body)).toEqual(keys);
});
