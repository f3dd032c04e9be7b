import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { planConfig } from '../plan-config.ts';

const schedule = `{
  "format": 1, "nodes": ["n1", "n2", "n3"], "faults": ["kill"], "seed": 1, "lengthMs": 8000,
  "calls": [{ "atMs": 4000, "f": "kill", "value": "leader" }, { "atMs": 6000, "f": "start" }]
}`;

async function planned(content: string | Buffer) {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'faultline-schedule-'));
  const faults = join(directory.path, 'schedule.json');
  await writeFile(faults, content);
  return await planConfig({ workload: 'register', environment: 'sim', faults });
}

it.each([
  ['a byte order mark', `\ufeff${schedule}`],
  ['a comment and a trailing comma', `// The incident\n${schedule.replace('}]', '},]')}`],
  ['capitals', schedule.replaceAll(/kill|start|atMs|calls/g, (name) => name.toUpperCase())],
])('a schedule with %s is the same schedule', async (_, text) => {
  expect((await planned(text)).recording).toEqual((await planned(schedule)).recording);
});

it.each([
  [
    '"f": "start"',
    '"f": "start", "remarks": "x"',
    "calls.1: unknown field 'remarks'; allowed: atMs, tookMs, f, value",
  ],
  ['"lengthMs"', '"lenghtMs"', "the file: unknown field 'lenghtMs'; did you mean 'lengthMs'?"],
  ['"seed": 1,', '', 'seed: is missing'],
  ['"seed": 1,', '"seed": 1, "SEED": 2,', "unknown field 'SEED'"],
])('%s as %s is refused in plain words', async (before, after, message) => {
  await expect(planned(schedule.replace(before, after))).rejects.toThrow(message);
});

it('a schedule may mark a phase, as those of `why` do', async () => {
  const text = schedule.replace('"f": "start"', '"f": "phase", "value": "main"');
  expect((await planned(text)).recording?.calls.map(({ f }) => f)).toEqual(['kill', 'phase']);
});

it.each(['utf16le', 'latin1'] as const)('a schedule in %s is refused for its encoding', async (encoding) => {
  await expect(planned(Buffer.from(`// é\n${schedule}`, encoding))).rejects.toThrow(
    'schedule.json: is not UTF-8 text; save it with the encoding UTF-8',
  );
});

it('the list of --fault-calls may have comments, trailing commas and capitals', async () => {
  const faultCalls = '[[1000, "KILL", "LEADER"], /* back */ [2000, "Start"],]';
  const { plan, warnings } = await planConfig({
    workload: 'register',
    environment: 'sim',
    nemesis: ['kill:Leader'],
    faultCalls,
  });
  expect([plan.summary.targets?.map(({ value }) => value), warnings]).toEqual([['primaries'], []]);
});
