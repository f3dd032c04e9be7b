import { expect, it } from 'vitest';
import type { Moment } from '../triggers/moment.ts';
import { Situations } from './situations.ts';

function sent(event: string, message: object, exact: object = {}): Moment {
  const usual = { kind: 'message', size: 100, diskSites: '40', isUnsynced: false };
  return { node: 'n1', to: 'n2', event, message, exact: { ...usual, ...exact } } as Moment;
}

const heartbeat = sent('heartbeat', { type: 'heartbeat' });
const snapshot = sent('snapshot', { type: 'snapshot' });
const acknowledgment = (exact: object) => sent('append-reply', { type: 'append-reply' }, exact);

/** Ten phases with twenty heartbeats each have passed, and another has begun. */
function seasoned(): Situations {
  const situations = new Situations();
  for (let phase = 0; phase < 10; phase++) {
    for (let i = 0; i < 20; i++) situations.see(heartbeat);
    situations.beginPhase('failover');
  }
  return situations;
}

it('gives a rare message many times the chance of a common one', () => {
  const situations = seasoned();
  expect(situations.see(snapshot).chance).toBeGreaterThan(10 * situations.see(heartbeat).chance);
});

it('lowers the chance with each strike, but only in the same phase', () => {
  const situations = seasoned();
  const first = situations.see(snapshot);
  situations.noteStrike({ ...snapshot, ...first });
  const chanceIn = (phase: string) => (situations.beginPhase(phase), situations.see(snapshot).chance);
  expect(chanceIn('failover')).toBeLessThan(0.7 * first.chance);
  expect(chanceIn('catch-up')).toBeCloseTo(first.chance);
});

it('never strikes at a message that a cut stops anyway', () => {
  expect(seasoned().see(sent('snapshot', { type: 'snapshot' }, { isCut: true })).chance).toBe(0);
});

it.each([
  [{}, false],
  [{ diskSites: '0' }, true],
  [{ isUnsynced: true }, true],
])('whether an acknowledgment with %j is suspect: %s', (exact, isSuspect) => {
  expect(seasoned().see(acknowledgment(exact))).toMatchObject({ purpose: 'promise', isSuspect });
});

it('suspects a sync that follows such an acknowledgment, unless new entries explain it', () => {
  const sync = { node: 'n1', event: 'sync', exact: { kind: 'sync', diskSites: '40' } } as Moment;
  const append = { ...sent('append', { type: 'append', term: 1, entries: [] }), node: 'n2', to: 'n1' };
  const isSuspectAfter = (...moments: Moment[]) => {
    const situations = seasoned();
    for (const moment of moments) situations.see(moment);
    return situations.see(sync).isSuspect;
  };
  expect(isSuspectAfter(acknowledgment({ diskSites: '0' }))).toBe(true);
  expect(isSuspectAfter(acknowledgment({ diskSites: '0' }), append)).toBe(false);
  expect(isSuspectAfter(acknowledgment({}))).toBe(false);
});

it('seldom strikes at a kind that a calm cluster has too', () => {
  const situations = seasoned();
  const forwarded = sent('message', { type: 'other' });
  situations.isCalm = true;
  situations.see(forwarded);
  situations.isCalm = false;
  situations.beginPhase('return');
  expect(situations.see(snapshot).chance).toBeGreaterThan(5 * situations.see(forwarded).chance);
});
