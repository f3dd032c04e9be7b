import { expect, it } from 'vitest';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { repeat } from '../generator/sources.ts';
import { planTest } from './plan-test.ts';

const call = async () => 0;
const system = storeSystem({
  name: 'scores',
  start: () => ['server'],
  objects: { scores: { submit: call, best: call, read: call }, lock: { acquire: call, release: call } },
});

function summaryOf(members: object) {
  const workload = {
    name: 'own',
    object: 'scores',
    generator: repeat({ f: 'submit' }),
    checker: { checker: 'linearizable', model: 'register' } as const,
    required: [],
    ...members,
  };
  return planTest({ workload, system, environment: 'local', nodes: 1, nemesis: ['kill'] }).summary;
}

it.each([
  [{}, ['submit', 'best'], ['submit', 'best', 'read']],
  [{ calls: ['submit', 'best'], reads: ['best'] }, ['submit'], ['submit', 'best']],
  [{ calls: ['submit', 'best'], required: ['submit'] }, ['submit'], ['submit']],
  [{ progressCalls: ['submit'] }, ['submit'], ['submit', 'best', 'read']],
])('a custom workload with %j gets the recovery check', (members, progressCalls, lapCalls) => {
  expect(summaryOf(members)).toMatchObject({ progressCalls, lapCalls, recoveryTimeoutMs: 60_000 });
});

it.each([{ progressCalls: [] }, { required: ['read'] }, { object: 'lock' }])(
  'one with %j has no write to wait for',
  (members) => {
    expect(summaryOf(members)).not.toHaveProperty('recoveryTimeoutMs');
  },
);

it.each([
  ['submit', "expected an array such as ['write']"],
  [['sumbit'], 'name none of its functions, which are: submit, best, read'],
])('one with the progressCalls %j is refused', (progressCalls, message) => {
  expect(() => summaryOf({ progressCalls })).toThrow(message);
});
