import { expect, it } from 'vitest';
import { findFaultError } from './store-faults.ts';

const fault = { about: 'a', start() {}, stop() {} };

it.each([
  [{ failover: fault }, undefined],
  [{ failover: { ...fault, tookEffect: () => true } }, undefined],
  [undefined, undefined],
  [[], undefined],
  ['failover', /^has invalid faults/],
  [{ kill: fault }, /^has a fault named kill, which is a built-in fault/],
  [{ all: fault }, /^has a fault named all, which is a built-in fault/],
  [{ 'Fail over': fault }, /^has a fault with the invalid name 'Fail over'; use a name such as/],
  [{ failover: { about: 'a', start() {} } }, /^has an incomplete fault failover/],
  [{ failover: { ...fault, tookEffect: true } }, /^has an incomplete fault failover/],
])('%o', (faults, message) => {
  if (message === undefined) expect(findFaultError(faults)).toBeUndefined();
  else expect(findFaultError(faults)).toMatch(message);
});
