import { describe, expect, it } from 'vitest';
import type { SavedConfig } from '../config/saved-config.ts';
import { testOfRun } from '../config/test-of-run.ts';
import { planConfig } from '../plan-config.ts';
import { configFromArgv, splitCommand, toArgv, toCommand } from './config-command.ts';

describe('the command of a config', () => {
  it('can name the only service of a project', () => {
    expect(configFromArgv(toArgv({ workload: 'set', nodes: ['cache'] })).nodes).toEqual(['cache']);
  });

  it('parses back to the config', () => {
    const config: SavedConfig = {
      workload: './my workload.mjs',
      environment: 'ssh',
      nodes: ['a', 'b'],
      timeLimitMs: 1_500,
      rereadKeys: true,
      running: { process: '-dash', startCommand: "run 'it' \\ now" },
      seed: 0,
    };
    expect(configFromArgv(splitCommand(toCommand(config)))).toEqual(config);
  });

  it('does not depend on how the flags were spelled', () => {
    const typed = 'test set --seed=3 --timeLimit 1m --json --out x --check-timeout 5s --env sim --yes';
    expect(toArgv(configFromArgv(typed.split(' '))).join(' ')).toBe(
      'test set --env sim --time-limit 60s --time-budget 5s --seed 3',
    );
  });
});

describe('a plan', () => {
  it('saves its config with the seed that was drawn, and the command', async () => {
    const { summary } = (await planConfig({ workload: 'set', nemesis: [], name: 'n', out: 'o' })).plan;
    expect(summary.config).toEqual({ workload: 'set', nemesis: [], seed: summary.seed });
    expect(summary.command).toBe(`faultline test set --nemesis none --seed ${summary.seed}`);
  });

  it('saves neither if its config contains code', async () => {
    const { workload } = (await planConfig({ workload: 'set' })).plan;
    const { summary } = (await planConfig({ workload, seed: 4 })).plan;
    expect(() => testOfRun('run', summary)).toThrow('rerun your program with seed 4');
  });
});

describe('the test of a run', () => {
  it('is read from the config, not from the command', () => {
    // As the first version with saved configs wrote it. Later versions must read it.
    const config: object = JSON.parse(
      '{"workload":"register","environment":"sim","nodes":3,"timeLimitMs":10000,"nemesis":["partition"],"seed":3}',
    );
    expect(testOfRun('run', { config, command: 'faultline test other', seed: 3 }).config).toEqual(config);
  });

  it('is parsed from its command if it has no config', () => {
    const command = "faultline test echo --bin 'it'\\''s' --seed 7 --timeLimit=2s";
    expect(testOfRun('run', { command, seed: 7 })).toEqual({
      config: { workload: 'echo', bin: "it's", timeLimitMs: 2_000, seed: 7 },
      identity: ['test', 'echo', '--bin', "it's", '--time-limit', '2s'],
    });
  });

  it.each<[object, string]>([
    [{ command: 'faultline test register --gone=1' }, "run.json is invalid: unknown flag '--gone'"],
    [{ command: 'faultline fuzz --seed 1' }, 'was created from a fuzz trial'],
    [{ command: 'faultline check x.edn' }, 'was not created by "faultline test"'],
    [{ command: '' }, 'was created through the library'],
    [{ config: { workload: 'set', yes: true } }, "unknown 'yes'"],
    [{ config: { workload: 'set', system: {} } }, 'must be strings'],
    [{ config: { workload: 'set', nemesis: [1] } }, 'nemesis must be an array of strings'],
    [{ config: {} }, 'must be strings'],
  ])('is rejected: %j', (plan, message) => {
    expect(() => testOfRun('run', { command: '', seed: 1, ...plan })).toThrow(message);
  });
});
