import { describe, expect, it } from 'vitest';
import { idleSettings, refuseEndlessWarmUp } from './config-effects.ts';

describe('settings about faults', () => {
  const withBoth = { workload: 'register', nemesisIntervalMs: 1_000, warmUpMs: 9_000, timeLimitMs: 5_000 };

  it('cause a note in a run without faults, not an error', () => {
    const config = { ...withBoth, nemesis: ['none'] };
    expect(() => refuseEndlessWarmUp(config)).not.toThrow();
    expect(idleSettings(config)).toEqual([
      '--nemesis-interval has no effect: there are no faults (--nemesis none)',
      '--warm-up has no effect: there are no faults (--nemesis none)',
    ]);
  });

  it('have an effect in other runs', () => {
    expect(idleSettings(withBoth)).toEqual([]);
    expect(() => refuseEndlessWarmUp(withBoth)).toThrow('--warm-up: 9s leaves no time for faults');
  });
});

describe('switches for one workload or fault', () => {
  const config = { workload: 'register', rereadKeys: true, waitForResume: true };

  it('cause a note without it', () => {
    expect(idleSettings({ ...config, workload: 'set', nemesis: ['kill:all'] })).toEqual([
      '--reread-keys has no effect: it is for the workload register',
      '--wait-for-resume has no effect: no fault pauses a node',
    ]);
  });

  it('cause none with it, or when they are off', () => {
    for (const nemesis of [['kill', 'pause:leader'], ['all']])
      expect(idleSettings({ ...config, nemesis })).toEqual([]);
    expect(idleSettings(config)).toEqual([]);
    const off = { workload: 'set', nemesis: ['kill'], rereadKeys: false, waitForResume: false };
    expect(idleSettings(off)).toEqual([]);
  });
});

describe('settings of containers', () => {
  const config = { workload: 'register', baseImage: 'x', nodeMemoryMiB: 100 };

  it('cause a note in other environments, because one script may use them all', () => {
    expect(idleSettings({ ...config, environment: 'sim' })).toEqual([
      '--base-image has no effect: it is for --env docker',
      '--node-memory has no effect: it is for --env docker',
    ]);
  });

  it('have an effect in Docker', () => {
    expect(idleSettings({ ...config, environment: 'docker' })).toEqual([]);
  });
});
