import { describe, expect, it } from 'vitest';
import { UsageError } from '../core/errors.ts';
import { composeNemesis } from './compose.ts';
import {
  faultBands,
  faultDescriptions,
  faultNames,
  faultNeeds,
  faultSets,
  faultTraits,
  makeFault,
  parseFaultNames,
  usualFaults,
} from './registry.ts';
import { FakeCluster, never } from './testdata/fake-cluster.ts';
import type { Triggers } from './triggers/triggers.ts';

function complaint(text: string): string {
  try {
    parseFaultNames(text, { flag: '--nemesis' });
  } catch (error) {
    expect(error).toBeInstanceOf(UsageError);
    return (error as Error).message;
  }
  throw new Error(`"${text}" was taken`);
}

describe('the fault registry', () => {
  it('describes each fault in one line', () => {
    expect(faultNames.join(' ')).toBe(
      'storm partition loss slow delay long-delay reset duplicate reorder hold crash-voter catch-up pause freeze ' +
        'slow-cpu slow-thread slow-disk disk-full disk-error disk-read-only ' +
        'kill power terminate crash-loop corrupt upgrade snapshot transfer membership ' +
        'stop-group move-shard leave-group clock monotonic',
    );
    for (const { about } of [...faultDescriptions, ...faultSets]) expect(about).toMatch(/^[^\n]{8,110}$/);
  });

  it("gives each fault a distinct color, matching Jepsen's where it has one", () => {
    const bands = faultBands(faultNames);
    expect(bands.map(({ name, colour }) => [name, colour])).toEqual(
      expect.arrayContaining([
        ['partition', '#E9DCA0'],
        ['loss', '#D1E8A0'],
        ['pause', '#A0B1E9'],
        ['kill', '#E9A4A0'],
        ['clock', '#A0E9E3'],
      ]),
    );
    for (const { colour } of bands) expect(colour).toMatch(/^#[0-9A-F]{6}$/);
    expect(new Set(bands.map(({ colour }) => colour)).size).toBe(faultNames.length);
  });

  it('lists faults in healing order, without duplicate calls', () => {
    const cluster = new FakeCluster(3);
    const made = faultNames.map((name) => makeFault(name, cluster.context()));
    const order = made.map(({ nemesis }) => nemesis.restoreOrder ?? Infinity);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
    composeNemesis(made, { timer: cluster.timer, timeoutMs: 1_000 });
  });

  it('makes faults that match their descriptions and accept the calls of their bands', () => {
    const context = new FakeCluster(3).context();
    for (const description of faultDescriptions) {
      const fault = makeFault(description.name, context);
      expect(fault).toMatchObject({ ...description });
      expect(fault.nemesis.fs.filter((f) => !f.startsWith('begin-') && f !== 'burst')).toEqual([
        ...fault.band.from,
        ...fault.band.to,
      ]);
    }
    expect(() => makeFault('flood', context)).toThrow('no such fault: flood');
  });

  it('parses a list into unique names, in healing order', () => {
    expect(parseFaultNames('kill, partition,kill')).toEqual(['partition', 'kill']);
    expect(parseFaultNames('clock,slow,kill,delay')).toEqual(['slow', 'delay', 'kill', 'clock']);
    expect(parseFaultNames('none')).toEqual([]);
  });

  it('parses all as the default faults for the environment', () => {
    expect(parseFaultNames('all')).toEqual(usualFaults);
    expect(parseFaultNames('all,kill,delay', { all: [...usualFaults, 'clock'] })).toEqual([
      'partition',
      'delay',
      'pause',
      'kill',
      'clock',
    ]);
    expect(parseFaultNames('none', { all: ['clock'] })).toEqual([]);
    expect(usualFaults.flatMap(faultNeeds)).toEqual([]);
  });

  it('refuses clock together with monotonic', () => {
    expect(complaint('clock,monotonic')).toBe(
      "--nemesis: 'clock' and 'monotonic' are mutually exclusive; choose one",
    );
  });

  it('refuses unknown names, with the allowed ones and a suggestion', () => {
    const allowed = `allowed: ${faultNames.join(', ')}, all, none`;
    expect(complaint('partion,kill')).toBe(
      `--nemesis: unknown fault 'partion'; did you mean 'partition'? ${allowed.replace('allowed', 'Allowed')}`,
    );
    expect(complaint('flood')).toBe(`--nemesis: unknown fault 'flood'; ${allowed}`);
    expect(complaint('kill,')).toBe(`--nemesis: a name is missing in 'kill,'; ${allowed}`);
    expect(complaint('')).toBe(`--nemesis: a name is missing in ''; ${allowed}`);
    expect(complaint('none,kill')).toBe(
      `--nemesis: 'none' cannot be combined with other faults, as in 'none,kill'; ${allowed}`,
    );
  });
});

describe('fault traits', () => {
  it.each(faultNames.filter((name) => ['nodes', 'processes'].includes(faultTraits(name).targets)))(
    '%s kills or pauses a node exactly if it says so',
    async (name) => {
      const cluster = new FakeCluster(3);
      const triggers = {
        wait: async () => ({ node: 'n2' }),
        holdCaught: () => () => {},
      } as unknown as Triggers;
      const { nemesis, band } = makeFault(name, {
        ...cluster.context(),
        ...(name === 'hold' && { triggers }),
      });
      const value = name === 'storm' ? { electionMs: 300, clients: 'steady' } : ['n2'];
      const outcome = await nemesis.invoke({ f: band.from[0] ?? '', value }, never);
      const { effect } = faultTraits(name);
      const state = await cluster.node('n2').state();
      await nemesis.invoke({ f: band.to[0] ?? '' }, never);
      const wasKilled = state === 'dead' || cluster.journal.some((entry) => entry.startsWith('start '));
      expect(outcome.status, outcome.reason).toBe('applied');
      expect({ kills: wasKilled, pauses: state === 'paused' }).toEqual({
        kills: effect === 'kills',
        pauses: effect === 'pauses',
      });
    },
  );
});
