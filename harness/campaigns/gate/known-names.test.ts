import { expect, it } from 'vitest';
import { type ConfigFile, parseGateConfig } from './gate-config.ts';

const parse = (config: object) => parseGateConfig(config as ConfigFile);

it('reads fields and names in capitals, and a date with one reading', () => {
  const config = parse({
    Tests: { Quick: { WORKLOAD: ['REGISTER', 'Set'], environment: 'SIM', nemesis: [['KILL'], ['Pause']] } },
    fuzz: { system: ' Redis ', workload: 'REGISTER,SET', allow: ['g1c'] },
    requiredFaults: ['KILL'],
    expectedViolations: [{ test: 'QUICK', kind: 'STALE-READ', reason: 'Known', until: '31 Dec 2027' }],
  });
  expect(config).toEqual({
    tests: { Quick: { workload: ['register', 'set'], environment: 'sim', nemesis: [['kill'], ['pause']] } },
    fuzz: { system: 'redis', workload: 'register,set', allow: ['G1c'] },
    requiredFaults: ['kill'],
    expectedViolations: [{ test: 'Quick', kind: 'stale-read', reason: 'Known', until: '2027-12-31' }],
  });
});

it("keeps paths and the user's own names", () => {
  const test = { workload: './Set.mjs', system: './Redis.mjs', nodes: ['A'], nemesis: ['upgrade:RC1..RC2'] };
  expect(parse({ tests: { test } }).tests).toEqual({ test });
});

it('drops neither of two spellings of a field', () => {
  expect(() => parse({ tests: { a: { rate: 1, RATE: 2 } } })).toThrow("tests.a: unknown 'RATE'");
});
