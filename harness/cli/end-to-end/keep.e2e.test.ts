// `faultline keep` on a run that was a scenario, and when it is stopped early.

import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { followLinks } from '../../serve/follow-links.fixture.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const scenario = `import { key } from './key.mjs';

export const options = { nodes: 3, rate: 20 };

export async function scenario({ nodes, leader, cut, heal, write, read }) {
  const old = await leader();
  await write(old, key, 1);
  await cut(old);
  await write(nodes.filter((node) => node !== old), key, 2);
  await read(old, key);
  await heal();
}
`;

let place: Workplace;
const pathOf = (name: string): string => join(place.path, 'faultline-findings', `${name}.mjs`);

beforeAll(async () => {
  place = await workplace();
  await mkdir(join(place.path, 'scenarios'));
  await writeFile(join(place.path, 'scenarios/key.mjs'), "export const key = 'x';");
  await writeFile(join(place.path, 'scenarios/old-leader.mjs'), scenario);
  const test = 'test ./scenarios/old-leader.mjs --env sim --mutant stale-read --seed 1';
  expect((await place.start(...test.split(' '))).exitCode).toBe(exitCodes.violation);
}, 120_000);
afterAll(() => place[Symbol.asyncDispose]());

describe('a run that was a scenario', { timeout: 300_000 }, () => {
  it('is explained as it is, and kept as a copy that fails until the bug is fixed', async () => {
    const why = await place.start('why');
    expect(why.stdout).toMatch(/Result: a stale read\.\s+The run is a scenario/);
    expect(why.stdout).toContain('Possible cause');

    expect((await place.start('keep', '--name', 'copy', '--tries', '2')).exitCode).toBe(exitCodes.valid);
    const text = await readFile(pathOf('copy'), 'utf8');
    expect(text).toContain(scenario.replace('./key.mjs', '../scenarios/key.mjs'));
    const gate = ['gate', '--out', 'gates'];
    expect((await place.start(...gate)).exitCode).toBe(exitCodes.violation);
    await writeFile(pathOf('copy'), text.replace(' --mutant stale-read', ''));
    expect((await place.start(...gate)).exitCode).toBe(exitCodes.valid);
  });

  it('has reruns that lead back to it, and no dead link', async () => {
    const { dead, back } = await followLinks(join(place.path, 'faultline-runs'));
    expect(dead).toEqual([]);
    for (const command of ['why', 'keep'])
      expect(back).toContainEqual(expect.stringMatching(`^${command}/TIME/.+ → old-leader/TIME$`));
  });

  it('is kept with the runs so far after Ctrl-C', async () => {
    const keep = place.start('keep', '--name', 'interrupted');
    keep.stderr.on('data', (text) => {
      if (String(text).includes('reproduced in 1 of')) keep.kill('SIGINT');
    });
    const { stdout, stderr, exitCode } = await keep;
    expect(stderr).toContain('Stopping');
    expect(stdout).toMatch(/^Kept as faultline-findings\/interrupted\.mjs: reproduced in \d of \d runs?\./);
    expect(await readFile(pathOf('interrupted'), 'utf8')).toMatch(/"reproduced": \{ "failures": \d,/);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is not kept if the time budget ends before it has failed again', async () => {
    const { stdout, exitCode } = await place.start('keep', '--name', 'late', '--time-budget', '1ms');
    expect(stdout).toMatch(/^Not kept: the time ran out before a run had finished/);
    expect(existsSync(pathOf('late'))).toBe(false);
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
