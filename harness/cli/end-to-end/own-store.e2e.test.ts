// Tests a user's store: an adapter for a small HTTP server.

import { chmod, copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { processesIn, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, patient, threeNodes } from './real-time.fixture.ts';

let place: Workplace;
let example = '';

beforeAll(async () => {
  place = await workplace();
  example = await readFile(new URL('testdata/http-store.mjs', import.meta.url), 'utf8');
  expect(example).toContain('export default');
  await writeFile(join(place.path, 'my-store.mjs'), `${example}// The server reads STALE.\n`);
  const program = new URL('../../../cluster/adapter/testdata/my-store.cjs', import.meta.url);
  await copyFile(fileURLToPath(program), join(place.path, 'my-store'));
  await chmod(join(place.path, 'my-store'), 0o755);
});
afterAll(() => place[Symbol.asyncDispose]());

const flags = ['--system', 'my-store.mjs', '--nodes', '3'];

/** Runs the example after replacing `from` in its text. */
async function changed(from: string, to: string) {
  expect(example).toContain(from);
  await writeFile(join(place.path, 'changed.mjs'), example.replace(from, to));
  return place.start('test', 'register', '--system', 'changed.mjs', '--nodes', '2');
}

describe("a user's store", { timeout: 400_000 }, () => {
  it('passes under partitions, kills and pauses, without any cas, and leaves nothing running', async () => {
    const faults = await eachFaultOnce(place.path, threeNodes, {
      partition: 'one',
      kill: ['n1'],
      pause: 'one',
    });
    const { exitCode, stdout, stderr } = await place.start(
      'test',
      'register',
      ...flags,
      ...faults,
      '--rate',
      '40',
    );
    expect(stdout).toMatch(/^VALID: .* is linearizable/);
    expect(exitCode).toBe(exitCodes.valid);
    expect(stderr).not.toContain('Warning');
    expect(await processesIn(place.path)).toEqual([]);
  });

  it('is invalid if its followers serve reads from their own copy', async () => {
    const words = ['test', 'register', ...flags, '--nemesis', 'none', '--time-limit', '5m', '--fail-fast'];
    const { exitCode, stdout } = await place.startWith({ STALE: '1' }, ...words);
    expect(stdout).toMatch(/^INVALID: .* on key \S+: /);
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('that does not start fails with the last lines of its log, not with a violation', async () => {
    const { exitCode, stdout } = await changed("'--listen'", "'--lisen'");
    expect(stdout).toMatch(
      /^HARNESS FAILURE: environment \(n[12]\): it exited during startup with exit code 1: /,
    );
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it('with inconsistent read and write functions fails with one line, not with a violation', async () => {
    const { exitCode, stderr } = await changed('Number(await reply.text())', '{ text: await reply.text() }');
    expect(stderr.split('\n').at(-1)).toMatch(
      /^faultline: my-store: n\d acknowledged the write of 1 .* but read returns \{"text":"1"\}/,
    );
    expect(exitCode).toBe(exitCodes.usage);
  });

  it.each([
    ['', /missing\.mjs: does not exist/, 'missing.mjs'],
    ['export default {', /wrong\.mjs:1: cannot be loaded: SyntaxError: /, 'wrong.mjs'],
    ['export const store = {};', /must export an object as its default export/, 'wrong.mjs'],
    ["export default { name: 'x', start() {} };", /wrong\.mjs: is missing the function read; /, 'wrong.mjs'],
  ])('in a file with %j is rejected in one line', async (text, complaint, name) => {
    if (text !== '') await writeFile(join(place.path, name), text);
    const { exitCode, stderr } = await place.start('test', 'register', '--system', `./${name}`);
    expect(stderr).toMatch(complaint);
    expect(stderr.split('\n')).toHaveLength(1);
    expect(exitCode).toBe(exitCodes.usage);
  });

  it('can be in TypeScript, and errors name their line', async () => {
    await writeFile(
      join(place.path, 'typed.ts'),
      'const name: string = "x"; export default { name, start() {} };',
    );
    const { exitCode, stderr } = await place.start('test', 'register', '--system', './typed.ts');
    expect(stderr).toMatch(/typed\.ts: is missing the function read; /);
    expect(exitCode).toBe(exitCodes.usage);
    await writeFile(join(place.path, 'wrong.ts'), 'const a: number = 1;\nexport default {');
    const wrong = await place.start('test', 'register', '--system', './wrong.ts');
    expect(wrong.stderr).toMatch(/wrong\.ts:2: cannot be loaded: SyntaxError: /);
  });
});

await describeDocker("a user's store in containers", () => {
  const where = ['--system', 'my-store.mjs', '--env', 'docker', '--nodes', '3'];
  const words = [
    'test',
    'register',
    ...where,
    '--nemesis',
    'none',
    '--time-limit',
    '1s',
    '--rate',
    '40',
    ...patient,
  ];

  it("runs from the adapter's directory", { timeout: 400_000 }, async () => {
    // Nodes run as another user.
    await chmod(place.path, 0o755);
    const { exitCode, stdout } = await place.start(...words);
    expect(stdout).toMatch(/^VALID: .* is linearizable/);
    expect(exitCode).toBe(exitCodes.valid);
  });
});
