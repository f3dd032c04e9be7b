import { describe, expect, it } from 'vitest';
import { type GateConfig, matrixOf, parseGateConfig } from './gate-config.ts';

describe('parseGateConfig', () => {
  const tests = { a: { workload: 'register' } };
  const known = { workload: 'register', reason: 'bug 7', until: '2027-03-31' };

  it('accepts what the types allow', () => {
    expect(() => parseGateConfig({ tests, minAvailability: 0.9, expectedViolations: [known] })).not.toThrow();
  });

  it.each<readonly [unknown, string]>([
    [{}, 'tests is missing'],
    [{ test: tests }, "unknown 'test'; did you mean 'tests'? Allowed: tests, "],
    [
      { tests: { a: { workloads: 'register' } } },
      "tests.a: unknown 'workloads'; did you mean 'workload'? Allowed: ",
    ],
    [{ tests: { a: { workloads: 'register' } } }, "did you mean 'workload'?"],
    [
      { tests: { a: { timeLimitMs: '5s' } } },
      'tests.a: timeLimitMs is text; allowed: a number of milliseconds; write timeLimitMs: 5000',
    ],
    [{ tests, requiredFaults: ['kil'] }, "requiredFaults: unknown 'kil'; did you mean 'kill'? Allowed: "],
    [{ tests, lowestAvailability: 0.9 }, 'allowed: tests, fuzz, fallback, minAvailability, maxRecoveryMs'],
    [{ tests, minAvailability: 90 }, 'minAvailability: 90; it must be a fraction from 0 to 1'],
    [
      { tests, expectedViolations: [{ ...known, until: '2027-02-30' }] },
      'until is 2027-02-30; it must be a date',
    ],
    [{ tests, expectedViolations: [{ reason: 'r', until: '2027-02-03' }] }, 'selects no tests'],
  ])('refuses %j', (config, message) => {
    expect(() => parseGateConfig(config as GateConfig)).toThrow(message);
  });
});

describe('matrixOf', () => {
  const of = (test: Parameters<typeof matrixOf>[1]) => matrixOf('a', test, (path) => `./${path}`);

  it('turns lists into axes, and other settings into flags', () => {
    expect(
      of({
        workload: ['a.mjs', 'b.mjs'],
        system: 'etcd',
        nemesis: [['partition', 'kill'], ['pause'], []],
        seeds: [4, 5],
        nodes: ['a1', 'a2'],
        timeLimitMs: 5000,
        checkMemoryMiB: 100,
      }),
    ).toEqual({
      test: 'a',
      workloads: ['./a.mjs', './b.mjs'],
      axes: { env: ['local'], system: ['./etcd'], nemesis: ['partition,kill', 'pause', 'none'] },
      seeds: [4, 5],
      hasRandomSeeds: false,
      flags: { nodes: 'a1,a2', 'time-limit': '5s', 'memory-budget': '100' },
    });
  });

  it('treats a flat list of faults as a single run', () => {
    expect(of({ nemesis: ['partition', 'kill'] }).axes['nemesis']).toEqual(['partition,kill']);
  });
});
