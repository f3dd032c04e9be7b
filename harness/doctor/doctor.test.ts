import { describe, expect, it } from 'vitest';
import { isQuick } from '../../checkers/sample-size.fixture.ts';
import { whyNoLocalSkew } from '../core/clock-skew/clock-binary.ts';
import type { Environment, EnvironmentProvider, Evidence, Node } from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import { whyNoSyscallFault } from '../core/syscall-faults.ts';
import { localEnvironment } from '../environments/local/provider.ts';
import { faultDescriptions } from '../nemesis/registry.ts';
import { capabilityFixes, engineFindings } from './engine-checks.ts';
import { type Abilities, tryEnvironment } from './environment-trial.ts';
import type { FaultNeeds } from './faults-by-environment.ts';
import { assumedTrial, faultTable, needsOf } from './faults-by-environment.ts';
import { checkMachine, type MachineFacts, openFilesOf, readMachine } from './machine-checks.ts';
import { simulatorFinding } from './simulator-check.ts';

const signal = new AbortController().signal;
const note = () => undefined;

const fit: MachineFacts = {
  nodeVersion: '26.1.0',
  cores: 2,
  memoryBytes: { total: 8 * 2 ** 30, available: 4 * 2 ** 30 },
  freeDiskBytes: 2 ** 31,
  canWriteRuns: true,
  clockSource: 'tsc',
  driftPpm: -40,
  openFiles: 4096,
};

describe('the machine', () => {
  it('has no fixes if everything is ok', () => {
    for (const { state, fix, name } of checkMachine(fit))
      expect([name, state, fix]).toEqual([name, 'ok', undefined]);
  });

  it.each<[string, Partial<MachineFacts>, string, RegExp]>([
    ['Node', { nodeVersion: '24.11.0' }, 'missing', /26 or newer/],
    ['run directories', { canWriteRuns: false }, 'missing', /--out/],
    ['cores', { cores: 1 }, 'degraded', /--rate/],
    ['memory', { memoryBytes: { total: 2 ** 31, available: 2 ** 29 } }, 'degraded', /--memory-budget/],
    ['free disk', { freeDiskBytes: 500 * 2 ** 20 }, 'degraded', /--out/],
    ['free disk', { freeDiskBytes: 5 * 2 ** 20 }, 'missing', /--out/],
    ['clock', { clockSource: 'hpet' }, 'degraded', /clocksource=/],
    ['clock', { driftPpm: 50_000 }, 'degraded', /time synchronization/],
    ['open files', { openFiles: 1024 }, 'degraded', /ulimit/],
  ])('%s: %j is %s', (name, change, state, fix) => {
    const found = checkMachine({ ...fit, ...change }).filter((one) => one.state !== 'ok');
    expect(found).toMatchObject([{ name, state }]);
    expect(found[0]?.fix).toMatch(fix);
  });

  it('is examined, also for a directory that does not exist', async () => {
    const facts = await readMachine('/tmp/not/there/yet');
    expect(facts.cores).toBeGreaterThan(0);
    expect(facts.freeDiskBytes).toBeGreaterThan(0);
    expect(Number.isFinite(facts.driftPpm)).toBe(true);
    expect(
      openFilesOf('Max cpu time  unlimited\nMax open files            1024                 4096  files'),
    ).toBe(1024);
    expect(openFilesOf(undefined)).toBeUndefined();
  });
});

it('says whether the simulator can run a store, and an image', async () => {
  const stateWith = async (binary?: string, image = binary) =>
    (await simulatorFinding(async (options) => (options?.runsImage === true ? image : binary))).state;
  expect(await stateWith()).toBe('ok');
  expect(await stateWith(undefined, 'no namespaces')).toBe('degraded');
  expect(await stateWith('this is darwin on arm64')).toBe('missing');
});

describe('the Docker engine', () => {
  it('is missing, with the error and its advice', () => {
    const [engine] = engineFindings(
      'no Docker engine at unix:///x.sock: start one (apt-get install docker.io)',
    );
    expect(engine).toMatchObject({
      state: 'missing',
      seen: 'no Docker engine at unix:///x.sock: start one (apt-get install docker.io)',
    });
  });

  it('lists a fix for each capability that a fault may need', () => {
    for (const need of needsOf(faultDescriptions)) {
      if (need !== 'disk-read-only' && whyNoSyscallFault(need) === undefined)
        expect(capabilityFixes[need], need).toBeDefined();
    }
  });
});

const faults: readonly FaultNeeds[] = [
  { name: 'plain', needs: [] },
  { name: 'clock', needs: ['clock'] },
  { name: 'slow', needs: ['delay', 'limit'] },
];

describe('the table of faults', () => {
  it('uses the worst result among the needs of a fault', () => {
    const trial: Abilities = new Map([
      ['basics', { verdict: 'works' }],
      ['clock', { verdict: 'not here', reason: 'no clock' }],
      ['delay', { verdict: 'works' }],
      ['limit', { verdict: 'degraded', reason: 'not seen' }],
    ] as const);
    expect(needsOf(faults)).toEqual(['clock', 'delay', 'limit']);
    expect(faultTable(faults, new Map([['here', trial]]))).toEqual([
      { fault: 'plain', rulings: { here: { verdict: 'works' } } },
      { fault: 'clock', rulings: { here: { verdict: 'not here', reason: 'no clock' } } },
      { fault: 'slow', rulings: { here: { verdict: 'degraded', reason: 'not seen' } } },
    ]);
  });

  it('does not claim that untried capabilities work', () => {
    const rows = faultTable(
      faults,
      new Map([['here', new Map([['basics', { verdict: 'works' }]] as const)]]),
    );
    expect(rows[1]?.rulings['here']?.verdict).toBe('degraded');
  });

  it('assumes that an untried environment works', () => {
    const provider = { ...localEnvironment(), name: 'else' };
    expect(assumedTrial(provider, ['loss', 'delay']).get('loss')?.verdict).toBe('not here');
    expect(assumedTrial(provider, ['loss', 'delay']).get('delay')?.verdict).toBe('works');
  });
});

describe('a trial', () => {
  it.skipIf(isQuick)(
    'of the local environment gives the same result as a run',
    async () => {
      const trial = await tryEnvironment(localEnvironment(), ['delay', 'reset', 'clock', 'loss'], {
        signal,
        note,
      });
      expect(trial.get('basics')).toEqual({ verdict: 'works' });
      expect(trial.get('delay')).toEqual({ verdict: 'works' });
      expect(trial.get('reset')).toEqual({ verdict: 'works' });
      expect(trial.get('clock')?.verdict).toBe(whyNoLocalSkew() === undefined ? 'works' : 'not here');
      expect(trial.get('loss')).toEqual({ verdict: 'not here', reason: localEnvironment().never?.('loss') });
    },
    60_000,
  );

  it('of an environment that cannot start has its error for all capabilities', async () => {
    const provider: EnvironmentProvider = {
      name: 'broken',
      up: () => Promise.reject(new EnvironmentError('no\nroom')),
    };
    const trial = await tryEnvironment(provider, ['clock'], { signal, note });
    const ruling = { verdict: 'not here', reason: 'no room' };
    expect([...trial]).toEqual([
      ['basics', ruling],
      ['clock', ruling],
    ]);
  });

  it('detects capabilities that have no effect', async () => {
    let isDisposed = false;
    const seen = (verified: boolean): Promise<Evidence> => Promise.resolve({ verified, seen: {} });
    const node = {
      state: () => Promise.resolve('running'),
      signal: () => Promise.resolve(),
    } as unknown as Node;
    const environment = {
      name: 'liar',
      nodes: [
        { ...node, name: 'd1' },
        { ...node, name: 'd2' },
      ],
      lacks: () => undefined,
      net: { cut: () => seen(true), heal: () => seen(true), shape: () => seen(false) },
      abandon: () => undefined,
      [Symbol.asyncDispose]: () => {
        isDisposed = true;
        return Promise.resolve();
      },
    } as unknown as Environment;
    const provider = { name: 'liar', up: () => Promise.resolve(environment) };
    const trial = await tryEnvironment(provider, ['delay', 'freeze'], { signal, note });
    expect(trial.get('basics')?.verdict).toBe('works');
    expect(trial.get('delay')).toMatchObject({
      verdict: 'degraded',
      reason: expect.stringContaining('delay could not be verified'),
    });
    expect(trial.get('freeze')).toMatchObject({ verdict: 'degraded' });
    expect(isDisposed).toBe(true);
  });
});
