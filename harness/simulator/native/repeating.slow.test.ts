// Neither real time nor the real machine changes a run, and the hash shows every change that something else makes.

import { mkdir, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

describe.skipIf(!canSimulate())('a run of a node', () => {
  let binary: TestBinary;
  beforeAll(async () => {
    binary = await compileTestBinary('repeating');
  });
  afterAll(() => binary[Symbol.asyncDispose]());

  it.each([
    ['computations', 'took 0'],
    ['spinAfterComputing', expect.stringMatching(/^done at \d+$/)],
    ['spinInPoll', 'failures 0'],
    ['largeProcesses', 'failures 0'],
  ])('is the same however often the simulator looks at it: %s', async (program, line) => {
    const often = await binary.simulate([program], 1, ['--tick', '1']);
    const seldom = await binary.simulate([program], 1, ['--tick', '999']);
    expect(often.lines).toEqual([line]);
    expect(often.facts.repeatable).toBe(true);
    expect(seldom).toEqual(often);
  });

  it('takes random bytes from the seed', async () => {
    const { lines } = await binary.simulate(['randomness']);
    expect(lines).toHaveLength(process.arch === 'x64' ? 4 : 2);
    for (const line of lines) expect(line).toMatch(/ \w{9,16}$/);
    expect((await binary.simulate(['randomness'])).lines).toEqual(lines);
    const other = await binary.simulate(['randomness'], 2);
    for (const line of lines) expect(other.lines).not.toContain(line);
  });

  it('sees no measurement of the real machine in /proc, by whatever path', async () => {
    expect((await binary.simulate(['procFiles'])).lines).toEqual([
      'interrupts: ',
      'self/fdinfo/0: ',
      'sys/fs/inode-nr: 0\t0',
      './vmstat: nr_free_pages 0',
      'net/sockstat: sockets: used 0',
      'self/io: ',
      'hidden',
      'version: Linux version 6.1.0',
      'self/comm: repeating',
      'self/fd: directory',
    ]);
  });

  it('sees the real time on a file from before the run, however new, so that it can tell a stale build', async () => {
    const project = join(binary.directory, 'project');
    const timesOf = async (file: string, seconds: number): Promise<readonly string[]> => {
      await writeFile(file, '');
      await utimes(file, 5, seconds);
      return (await binary.simulate(['fileTimes', file], 1, ['--project', project])).lines;
    };
    await mkdir(project);
    const now = Math.floor(Date.now() / 1000 - 0.02);
    expect(await timesOf(join(binary.directory, 'installed'), now)).toEqual([`${now} ${now} ${now}`]);
    expect(await timesOf(join(project, 'source'), 1234)).toEqual(['1234 1234 1234']);
  });

  it.each([
    ['toLog', true],
    ['toFile', true],
    ['toMapping', true],
    ['toCopy', true],
    ['toName', true],
    ['toResult', false],
  ])('has another hash if one byte differs: %s', async (program, hasSameCourse) => {
    const file = join(binary.directory, 'input');
    const factsWith = async (byte: string) => {
      await writeFile(file, byte);
      return (await binary.simulate([program, file])).facts;
    };
    const [first, same, other] = [await factsWith('a'), await factsWith('a'), await factsWith('b')];
    expect(same.hash).toBe(first.hash);
    expect(other.hash).not.toBe(first.hash);
    expect(other.courseHash === first.courseHash).toBe(hasSameCourse);
  });
});
