import { expect, it } from 'vitest';
import { findVersionError } from './required-version.ts';

it.each(['0.6', '0.11', '1.9.7', '1.10', '1.10.3'])('accepts %s on 1.10.2', (required) => {
  expect(findVersionError(required, '1.10.2')).toBeUndefined();
});

it.each(['1.11', '1.11.0', '2.0'])('refuses %s on 1.10.2', (required) => {
  expect(findVersionError(required, '1.10.2')).toBe(
    `needs Faultline ${required}, but 1.10.2 is installed; upgrade Faultline`,
  );
});

it.each([0.1, '^0.10', '', true, null])('refuses %j, which is not a version', (required) => {
  expect(findVersionError(required, '1.10.2')).toContain("write a string such as '1.10', or remove it");
});
