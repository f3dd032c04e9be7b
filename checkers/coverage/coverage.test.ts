import { describe, expect, it } from 'vitest';
import type { CheckResult } from '../checker.ts';
import type { FaultBandLike } from '../faults/fault-spans.ts';
import {
  done,
  fail,
  fault,
  info,
  invoke,
  ok,
  phase,
  type ScriptedOp,
  scripted,
} from '../history/scripted-history.fixture.ts';
import { type Json } from '../json.ts';
import { coverage } from './coverage.ts';

const partition: FaultBandLike = { name: 'partition', from: ['cut'], to: ['mend'], colour: '#aa0000' };
const kill: FaultBandLike = { name: 'kill', from: ['kill'], to: ['start'], colour: '#0000aa' };

function check(required: string[], faults: FaultBandLike[], ...ops: ScriptedOp[][]): Promise<CheckResult> {
  return coverage({ required, faults }).check(scripted(...ops.flat()), { giveUp: () => undefined });
}

const read = done(0, 'read', 1);
const failedRead = [invoke(0, 'read'), fail(0, 'read')];
const cut = fault('cut', 'applied');
const heal = fault('mend', 'applied');

describe('coverage', () => {
  it('is valid when the function succeeded before, during and after the fault', async () => {
    const result = await check(['read'], [partition], read, cut, read, heal, read);
    expect(result).toMatchObject({
      validity: 'valid',
      summary: 'read succeeded before, during and after faults; applied: partition (1)',
      details: { ok: { read: { before: 1, during: 1, after: 1 } }, missing: [] },
    });
  });

  it.each([
    ['before the first fault', [failedRead, cut, read, heal, read]],
    ['after a fault was healed', [read, cut, read, heal, failedRead]],
    ['after a fault was healed', [read, cut, read, fault('mend', 'failed'), read]],
  ])('is unknown when no operation succeeded %s', async (when, ops) => {
    expect(await check(['read'], [partition], ...ops)).toMatchObject({
      validity: 'unknown',
      summary: `no read succeeded ${when}`,
    });
  });

  it('is unknown when a workload without required functions ends before the first fault', async () => {
    expect(await check([], [partition], read, cut, heal, read)).toMatchObject({
      validity: 'unknown',
      summary: 'no call was tried while a fault was active',
    });
    expect((await check([], [partition], read, cut, failedRead, heal, read)).validity).toBe('valid');
  });

  it('is unknown when the workload ends before the closing lap, whatever its final reads show', async () => {
    const faults = [phase('main'), read, cut, read, phase('recovery'), heal];
    const end = [fault('await-recovery', 'applied'), phase('final'), read];
    expect(await check([], [partition], ...faults, ...end)).toMatchObject({
      validity: 'unknown',
      summary: 'the workload made no call after the last fault was healed',
    });
    expect((await check([], [partition], ...faults, read, ...end)).validity).toBe('valid');
  });

  it('is unknown when the cluster never serves again', async () => {
    const again = [read, cut, read, heal];
    const dead = await check(['read'], [partition], ...again, ...again, failedRead);
    expect(dead).toMatchObject({
      validity: 'unknown',
      summary: 'no operation succeeded after the last fault was healed',
    });
    expect((await check(['read'], [partition], ...again, ...again, failedRead, read)).validity).toBe('valid');
    expect((await check(['read'], [partition], ...again, ...again)).summary).toBe(
      'no operation was tried after the last fault was healed',
    );
  });

  it('is unknown when one of several functions is not covered, and names it', async () => {
    const both = [...read, ...done(1, 'cas', [1, 2])];
    expect(await check(['read', 'cas'], [partition], both, cut, read, heal, both)).toMatchObject({
      validity: 'unknown',
      summary: 'no cas was tried while a fault was active',
    });
    expect(await check(['read', 'cas'], [partition], read, cut, read, heal, read)).toMatchObject({
      summary: 'no cas succeeded',
    });
  });

  it.each(['skipped', 'failed'] as const)('a fault that was %s does not count', async (status) => {
    const result = await check(['read'], [partition], read, fault('cut', status), read, heal, read);
    expect(result.validity).toBe('unknown');
    expect(result.summary).toMatch(/^partition was never applied in the main phase \(. skipped, . failed\)$/);
  });

  it('a fault on links that no node uses does not count, and the reason is reported', async () => {
    const [start, end] = cut as [ScriptedOp, ScriptedOp];
    const unused = 'n1 and n2 were not using the links between them';
    const idle = [start, { ...end, value: { status: 'applied', evidence: { unused } } }];
    const result = await check(['read'], [partition], read, idle, read, heal, read);
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: `partition had no effect: ${unused}`,
      details: { faults: { partition: { applied: 0, skipped: 1 } } },
      lacks: [{ of: 'links', name: 'partition' }],
    });
    // One fault with an effect is enough.
    const both = await check(['read'], [partition], read, idle, read, heal, cut, read, heal, read);
    expect(both).toMatchObject({ validity: 'valid', details: { faults: { partition: { applied: 1 } } } });
  });

  it('every requested fault must take effect, and others do not count', async () => {
    expect(await check(['read'], [partition, kill], read, cut, read, heal, read)).toMatchObject({
      validity: 'unknown',
      summary: 'kill was never attempted in the main phase',
    });
    expect(await check(['read'], [kill], read, cut, read, heal, read)).toMatchObject({ validity: 'unknown' });
  });

  it('an operation invoked while a fault begins or ends is neither before, during nor after', async () => {
    const [start, applied] = cut as [ScriptedOp, ScriptedOp];
    const [healing, healed] = heal as [ScriptedOp, ScriptedOp];
    const result = await check(['read'], [partition], [start], read, [applied, healing], read, [healed]);
    expect(result.details).toMatchObject({ ok: { read: { before: 0, during: 0, after: 0 } } });
  });

  it('an operation counts at its invocation, even if it succeeds after the fault', async () => {
    const result = await check(
      ['read'],
      [partition],
      read,
      cut,
      [invoke(1, 'read')],
      heal,
      [ok(1, 'read')],
      read,
    );
    expect(result.validity).toBe('valid');
  });

  it('nothing counts as after while one of two faults is active', async () => {
    const faults = [cut, fault('kill', 'applied'), read, heal, read];
    expect((await check(['read'], [partition, kill], read, ...faults)).details).toMatchObject({
      ok: { read: { before: 1, during: 2, after: 0 } },
    });
  });

  it('without requested faults each function must only succeed once', async () => {
    expect(await check(['read'], [], read)).toMatchObject({ validity: 'valid', summary: 'read succeeded' });
    expect(await check(['read', 'cas'], [], read)).toMatchObject({
      validity: 'unknown',
      summary: 'no cas succeeded',
    });
  });

  it('is never invalid', async () => {
    expect((await check(['read'], [partition], [invoke(0, 'read'), info(0, 'read')])).validity).toBe(
      'unknown',
    );
  });

  it('a fault counts only in the main phase', async () => {
    const late = [phase('warm-up'), phase('main'), read, phase('recovery'), cut, read, heal, read];
    expect(await check(['read'], [partition], ...late)).toMatchObject({
      validity: 'unknown',
      summary: 'partition was never attempted in the main phase',
    });
  });

  it('warm-up counts as before, recovery after the heal as after', async () => {
    const run = [
      phase('warm-up'),
      read,
      phase('main'),
      cut,
      read,
      phase('recovery'),
      heal,
      read,
      phase('final'),
    ];
    expect(await check(['read'], [partition], ...run)).toMatchObject({ validity: 'valid' });
  });

  it('operations of the set-up and of the final phase do not count', async () => {
    const emptyMain = [phase('main'), failedRead, cut, failedRead, heal, failedRead];
    const result = await check(
      ['read'],
      [partition],
      read,
      phase('warm-up'),
      ...emptyMain,
      phase('final'),
      read,
      read,
    );
    expect(result).toMatchObject({ validity: 'unknown', summary: 'no operation succeeded' });
    const noneAfter = [phase('warm-up'), read, phase('main'), cut, read, heal, phase('final'), read];
    expect(await check(['read'], [partition], ...noneAfter)).toMatchObject({
      validity: 'unknown',
      summary: 'no read succeeded after a fault was healed',
    });
  });

  it('accepts an outage, if calls were in flight and the system recovered', async () => {
    const summary = 'read succeeded before and after faults, but no read during them; applied: partition (1)';
    const stuck = [[invoke(1, 'read')], cut, [info(1, 'read')]];
    for (const outage of [[cut, failedRead], stuck]) {
      expect(await check(['read'], [partition], read, ...outage, heal, read)).toMatchObject({
        validity: 'valid',
        summary,
      });
      expect((await check(['read'], [partition], read, ...outage, heal, failedRead)).validity).toBe(
        'unknown',
      );
      expect((await check(['read'], [partition], failedRead, ...outage, heal, read)).validity).toBe(
        'unknown',
      );
    }
  });

  it('does not expect clients that are stuck in an outage to try every function', async () => {
    const both = [...read, ...done(1, 'cas', [1, 2])];
    const result = await check(['read', 'cas'], [partition], both, cut, failedRead, heal, both);
    expect(result.validity).toBe('valid');
  });

  it('is unknown when no call met a fault', async () => {
    expect(await check(['read'], [partition], read, cut, heal, read)).toMatchObject({
      validity: 'unknown',
      summary: 'no read was tried while a fault was active',
    });
  });

  it('an empty history, or one with only nemesis ops, is unknown', async () => {
    expect((await check([], [])).validity).toBe('unknown');
    expect((await check([], [partition], cut, heal)).validity).toBe('unknown');
  });

  it('ok operations during faults are counted for each f', async () => {
    const write = done(1, 'write', 1);
    const result = await check(['read'], [partition], read, cut, read, read, write, failedRead, heal, read);
    expect(result.details).toMatchObject({ ok: { read: { during: 2 }, write: { during: 1 } } });
  });
});

describe('targets', () => {
  const killed = (value: Json, evidence = {}): ScriptedOp[] => {
    const [start, end] = fault('kill', 'applied') as [ScriptedOp, ScriptedOp];
    return [
      { ...start, value },
      { ...end, value: { status: 'applied', evidence } },
      ...read,
      ...fault('start', 'applied'),
      ...read,
    ];
  };
  const summaryOf = async (named: Record<string, Json>, ...ops: ScriptedOp[][]) => {
    const targets = Object.entries(named).map(([name, value]) => ({ name, fault: 'kill', value }));
    const checker = coverage({ required: ['read'], faults: [kill], targets });
    const { validity, summary } = await checker.check(scripted(...read, ...ops.flat()), {
      giveUp: () => undefined,
    });
    return validity === 'valid' ? validity : summary;
  };
  const admin = killed({ role: 'admin', target: 'one' }, { unreached: true });
  const app = killed({ role: 'app', target: 'one' });

  it('each named one must be hit, even if it is idle', async () => {
    const named = { 'kill:admin': { role: 'admin' }, 'kill:app': { role: 'app' } };
    expect(await summaryOf(named, admin, admin)).toBe('kill:app was never attempted in the main phase');
    expect(await summaryOf(named, admin, app)).toBe('valid');
  });

  it('each node of a list must be hit', async () => {
    const targets = ['n1', 'n2'];
    const half = killed(targets, {
      targets,
      nodes: { n1: { status: 'applied' }, n2: { status: 'skipped' } },
    });
    expect(await summaryOf({ 'kill:n1+n2': targets }, half)).toBe('kill:n1+n2 never hit n2');
  });

  it('an idle service does not count unless it was named', async () => {
    expect(await summaryOf({}, admin)).toBe(
      'kill had no effect: it only hit services that the workload never reached',
    );
    expect(await summaryOf({}, admin, app)).toBe('valid');
  });
});

it('names an outage, and a reply after the heal is no success during the fault', async () => {
  const late = [[invoke(1, 'read')], heal, [ok(1, 'read')]];
  expect(await check(['read'], [partition], read, cut, failedRead, ...late, read)).toMatchObject({
    validity: 'valid',
    summary: 'read succeeded before and after faults, but no read during them; applied: partition (1)',
    excused: [{ sentence: 'no operation succeeded during partition faults' }],
  });
});
