import { expect, it } from 'vitest';
import { migrateRun } from './run.ts';

const stall = { validity: 'invalid', summary: 'did not recover' };
const results = { result: { parts: { set: { validity: 'valid' }, liveness: stall } } };
const migrated = (members: object, faultline = '0.10.0') =>
  migrateRun({ format: 1, plan: {}, versions: { faultline }, ...members }, results);

it('fills in what the first versions did not record', () => {
  const run = migrated({
    unexpectedExits: [{ node: 'n1', code: 1, lastWords: 'oops' }],
    verdict: { conclusion: 'interrupted', sentence: 'INTERRUPTED: stopped early (3 operations recorded)' },
  });
  expect(run).toMatchObject({
    format: 2,
    checker: 'set',
    exits: [{ node: 'n1', code: 1, lastWords: 'oops', stage: 'operations' }],
    interrupted: true,
    plan: { additions: [], goals: [] },
    verdict: { reason: 'stopped early' },
  });
  expect(run).not.toHaveProperty('unexpectedExits');
});

it.each([
  [{}, 'weak-cas-register'],
  [{ strictCas: true }, 'cas-register'],
])('a run of registers with %j keeps its meaning as a %s', (declared, model) => {
  const checker = { checker: 'linearizable', model: 'cas-register' };
  const run = migrated({ plan: { model: 'cas-register', checker, ...declared } });
  expect(run).toMatchObject({ plan: { checker: { model } } });
});

it.each([
  ['0.4.0', {}, { actions: null, liveness: { ...stall, excused: [] }, nodes: null, costs: null }],
  ['0.8.0', { isPinned: true }, { liveness: { ...stall, excused: [] }, nodes: null }],
  ['0.10.0', {}, { liveness: { ...stall, excused: [] }, nodes: null, costs: null }],
  ['0.10.0', { isPinned: true }, { liveness: { ...stall, excused: [] }, nodes: null }],
])('a run of %s with %j keeps the results %j', (version, plan, recorded) => {
  expect(Object(migrated({ plan }, version)).recordedChecks).toEqual(recorded);
});

it.each(['whole\n⋮⋮\npart\n⋮\nend', 'whole\n⋮⋮\nend', 'whole\n⋮\nend'])(
  'keeps one copy of the exception in %j',
  (lastWords) => {
    expect(migrated({ exits: [{ lastWords }] })).toMatchObject({ exits: [{ lastWords: 'whole\n⋮\nend' }] });
  },
);

it('still says that a misspelled field was not checked', () => {
  const plan = { misspelledFields: [{ name: 'neverLoged', meant: 'neverLogged' }] };
  expect(Object(migrated({ plan, notes: ['slow'] })).notes).toEqual([
    'slow',
    "the adapter's field 'neverLoged' was not checked or used in this run",
  ]);
});

it('keeps how often a control run was refused, and how slow it was at its end', () => {
  const calls = { closing: [{ node: 'n1', call: 'buy false', calls: 10, answers: 6, errors: { busy: 4 } }] };
  const afterExit = {
    failures: ['"pay" is always refused: sold out'],
    errorShares: {},
    calls,
    slowMs: { buy: 9 },
  };
  const control = { failures: [], errorShares: {}, slowMs: { buy: 1 }, afterExit, violation: 'a crash' };
  expect(Object(migrated({ control })).control).toMatchObject({
    closing: { 'buy false': { refusedShare: 0.4, medianMs: 9 }, 'pay false': { refusedShare: 1 } },
    violation: 'a crash',
  });
});

it('leaves out an exit that the system had announced', () => {
  const exits = [{ node: 'n1', plannedBecause: 'it rotates its keys' }, { node: 'n2' }];
  expect(Object(migrated({ exits })).exits).toEqual([{ node: 'n2' }]);
});

it("gives a run's config and command today's names, and the first start that they had", () => {
  const plan = {
    faults: [{ name: 'power' }],
    config: { system: 'redis-multi', without: ['witness-key'] },
    command: 'faultline test register --system redis-multi',
  };
  expect(Object(migrated({ plan })).plan).toMatchObject({
    config: { system: 'redis', without: ['write-once-keys'], firstStartLoss: true },
    command: 'faultline test register --system redis --first-start-loss',
  });
});

it('lists the followers that were not seen, unless only a full recording hid them', () => {
  const stuck = { node: 'n1', index: 5 };
  const laggingFollowers = [stuck, { node: 'n2', index: 5, unseen: 'it no longer showed its position' }];
  const uncheckedFollowers = [
    { node: 'n3', source: 'status' },
    { node: 'n4', source: 'messages', cutOffReason: 'the recording had reached its limit' },
  ];
  expect(migrated({ laggingFollowers, uncheckedFollowers })).toMatchObject({
    laggingFollowers: [stuck],
    unseenFollowers: [
      { node: 'n3', source: 'status' },
      { node: 'n2', source: 'messages' },
    ],
  });
});

it.each([null, 3, [], { format: 2, unexpectedExits: [] }])('leaves %j to the schema', (stored) => {
  expect(migrateRun(stored, results)).toStrictEqual(stored);
});

it.each([
  ['valid', true],
  ['violation', undefined],
])('a run that was %s keeps the excuse of an exit that named no outage: %s', (conclusion, isListed) => {
  const verdict = { conclusion, excused: [{ excuse: 'service-down' }] };
  const run = migrateRun({ format: 2, exits: [{ lastWords: 'bye' }], verdict }) as { exits: object[] };
  expect(run.exits).toEqual([{ lastWords: 'bye', hasListedOutage: isListed }]);
});
