import { expect, it } from 'vitest';
import type { Store } from '../adapter.ts';
import { findFaultError } from './store-faults.ts';

const fault = { about: 'a', start() {}, stop() {} };

it.each<[object | undefined, RegExp | undefined]>([
  [{ failover: fault }, undefined],
  [{ failover: { ...fault, tookEffect: () => true } }, undefined],
  [undefined, undefined],
  [{ kill: fault }, /^has a fault named kill, which is a built-in fault/],
  [{ storm: fault }, /^has a fault named storm, which is a built-in fault; rename it/],
  [{ all: fault }, /^has a fault named all, which is a built-in fault/],
  [{ 'Fail over': fault }, /^has a fault with the invalid name 'Fail over'; use a name such as/],
  [{ failover: { about: 'a', start() {} } }, /^has an incomplete fault failover/],
  [{ failover: { ...fault, tookEffect: true } }, /^has an incomplete fault failover/],
])('%o', (faults, message) => {
  const problem = findFaultError(faults as Store['faults']);
  if (message === undefined) expect(problem).toBeUndefined();
  else expect(problem).toMatch(message);
});
