// Run directories with recorded facts, as they were first written. They must keep their verdicts.

import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkStoredRun, unpackRun } from './stored-run.fixture.ts';

const stored = join(import.meta.dirname, 'testdata/excused-run');

async function verdictOf(directory: string) {
  return (await checkStoredRun(directory)).verdict;
}

it('excuses the exits of a supervised node whose database was killed, and lists them', async () => {
  const { conclusion, excused } = await verdictOf(stored);
  expect(conclusion).toBe('valid');
  expect(JSON.stringify(excused)).toContain('kill on db');
});

it('judges the facts again instead of repeating the stored verdict', async () => {
  const copy = await mkdtemp(join(tmpdir(), 'faultline-facts-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  await cp(stored, copy, { recursive: true });
  const text = await readFile(join(copy, 'run.json'), 'utf8');
  await writeFile(join(copy, 'run.json'), text.replaceAll('"isSupervised": true', '"conditions": []'));
  expect((await verdictOf(copy)).conclusion).toBe('violation');
});

it('convicts a server that fails in part, by its control run, and lists its exception and its slow shutdown', async () => {
  const { conclusion, reason, excused } = await verdictOf(
    join(import.meta.dirname, 'testdata/closing-lap-run'),
  );
  expect(conclusion).toBe('violation');
  expect(reason).toMatch(/18 of 38 such calls fail: HTTP 500.*shop\.py:7/);
  expect(excused?.map(({ excuse }) => excuse)).toEqual(['logged-exception', 'slow-shutdown']);
});

it('says that a call that is not simulated may have caused a crash', async () => {
  const { conclusion, reason } = await verdictOf(join(import.meta.dirname, 'testdata/crash-caveat-run'));
  expect(conclusion).toBe('violation');
  expect(reason).toBe(
    'n1 crashed with SIGABRT; this may be because the simulator does not support semtimedop (ENOSYS for python3 on n1); to check, run the test with --env local or --env docker',
  );
});

it('convicts an intact majority that stops serving after one node has lost unsynced data', async () => {
  const { conclusion, reason } = await verdictOf(join(import.meta.dirname, 'testdata/unsynced-run'));
  expect([conclusion, reason]).toEqual(['violation', expect.stringContaining('did not recover')]);
});

it('convicts a store whose leader was inferred, and whose nodes all refused some calls', async () => {
  const { conclusion, reason } = await verdictOf(join(import.meta.dirname, 'testdata/inferred-leader-run'));
  expect([conclusion, reason]).toEqual(['violation', expect.stringContaining('lost write on key long-2')]);
});

it('leaves late work unknown by its control run, and lists a recurring exception and an idle program', async () => {
  const { conclusion, reason, excused, checklist } = await verdictOf(
    join(import.meta.dirname, 'testdata/late-work-run'),
  );
  expect([conclusion, reason]).toEqual(['unknown', expect.stringContaining('use --final-timeout 2m')]);
  expect(excused?.map(({ excuse }) => excuse)).toEqual(
    expect.arrayContaining(['logged-exception', 'unclear-control']),
  );
  expect(JSON.stringify(checklist)).toContain('passed without connecting to any node');
  expect(JSON.stringify(excused)).toContain('still occurred after the last heal');
});

it('convicts a healthy majority that served nothing, and knows of its missing files and failover', async () => {
  const { reason, omissions } = await verdictOf(join(import.meta.dirname, 'testdata/majority-run'));
  expect(reason).toMatch(
    /^n1 was killed, and has no file .*lost write on key long-2.*a healthy majority served nothing/,
  );
  expect(omissions?.map(({ name }) => name)).toEqual(['failover', 'replication']);
});

it('convicts a follower that stayed behind', async () => {
  const { conclusion, reason } = await verdictOf(join(import.meta.dirname, 'testdata/follower-run'));
  expect([conclusion, reason]).toEqual(['violation', expect.stringContaining('it stayed at index')]);
});

it('does not pass a follower whose status lost its index', async () => {
  const { conclusion, reason } = await verdictOf(
    join(import.meta.dirname, 'testdata/unchecked-follower-run'),
  );
  expect([conclusion, reason]).toEqual([
    'unknown',
    expect.stringContaining('whether n2 caught up after the last heal'),
  ]);
});

it('opens a run with deletes and large values', async () => {
  const { conclusion, reason } = await verdictOf(join(import.meta.dirname, 'testdata/large-values-run'));
  expect([conclusion, reason]).toEqual(['valid', expect.stringContaining('linearizable')]);
});

it('knows the HTTP statuses and the added warm-up of a run', async () => {
  const { reason } = await verdictOf(join(import.meta.dirname, 'testdata/ignored-status-run'));
  expect(reason).toMatch(/the adapter may have ignored an error: .* HTTP 503; make it throw/);
});

it.each([
  ['was as slow', { slowMs: { mail: 403 } }, 'valid'],
  ['was far faster', { slowMs: { mail: 50 } }, 'violation'],
  ['did not end', { slowMs: undefined, isPartial: true }, 'unknown'],
])('checks a slow lap if the control run %s', async (_, changes, conclusion) => {
  const copy = await unpackRun('mailer/drags');
  const run = JSON.parse(await readFile(join(copy, 'run.json'), 'utf8'));
  await writeFile(
    join(copy, 'run.json'),
    JSON.stringify({ ...run, verdict: undefined, control: { ...run.control, ...changes } }),
  );
  expect((await verdictOf(copy)).conclusion).toBe(conclusion);
});

it('convicts a store of its errors, with or without its control run', async () => {
  const copy = await unpackRun('counted-control-run');
  const run = JSON.parse(await readFile(join(copy, 'run.json'), 'utf8'));
  expect((await verdictOf(copy)).conclusion).toBe('violation');
  await writeFile(join(copy, 'run.json'), JSON.stringify({ ...run, verdict: undefined, control: undefined }));
  expect((await verdictOf(copy)).conclusion).toBe('violation');
});

it('excuses declared refusals by the shares that its control run has measured', async () => {
  const copy = await unpackRun('throttled-run');
  const run = JSON.parse(await readFile(join(copy, 'run.json'), 'utf8'));
  expect((await verdictOf(copy)).conclusion).toBe('valid');
  await writeFile(join(copy, 'run.json'), JSON.stringify({ ...run, control: { closing: {} } }));
  expect((await verdictOf(copy)).conclusion).toBe('violation');
});

it('counts the strikes of a stored storm as its faults', async () => {
  const { sentence } = await verdictOf(join(import.meta.dirname, 'testdata/storm-run'));
  expect(sentence).toContain('is linearizable under 2 partitions');
});

it.each([
  ['is a violation', [], 'violation'],
  ['can be allowed by its message', ['assertion:AssertionError-the-cache-is-stale'], 'valid'],
])('a failed assertion that a node has only logged %s', async (_, allow, conclusion) => {
  const copy = await mkdtemp(join(tmpdir(), 'faultline-facts-'));
  onTestFinished(() => rm(copy, { recursive: true }));
  await cp(stored, copy, { recursive: true });
  const run = JSON.parse(await readFile(join(copy, 'run.json'), 'utf8'));
  const message = 'AssertionError: the cache is stale';
  const loggedExceptions = [{ node: 'db', kind: 'assertion', message, frames: [], count: 1 }];
  await writeFile(
    join(copy, 'run.json'),
    JSON.stringify({ ...run, plan: { ...run.plan, allow }, loggedExceptions }),
  );
  expect((await verdictOf(copy)).conclusion).toBe(conclusion);
});
