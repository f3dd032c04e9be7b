import { mkdtemp, open, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { AssertionCollector } from '../controller/observers/assertions/assertion-collector.ts';
import { assertionFile, readAssertionOutput } from '../controller/observers/assertions/assertion-files.ts';
import { SampledOutput } from '../controller/observers/assertions/sampled-output.ts';
import type { Node } from '../core/environment.ts';
import { assertionChecker, collectAssertions } from './assertions.ts';

const line = (type: string, condition: boolean, more: object = {}): string =>
  JSON.stringify({
    antithesis_assert: { assert_type: type, message: 'm', condition, hit: true, must_hit: true, ...more },
  });
const collect = (...lines: string[]) => collectAssertions(new Map([['n2', lines.join('\n')]]));
const check = (...lines: string[]) =>
  assertionChecker(collect(...lines).assertions).check(History.of([]), budget({}));

describe('assertions inside a store', () => {
  it('fail at an always that was false once', async () => {
    const failure = line('always', false, {
      location: { file: 'raft.go', begin_line: 7 },
      details: { index: 4 },
    });
    expect(await check(line('always', true), failure)).toMatchObject({
      validity: 'invalid',
      summary: 'n2 failed the assertion "m" (raft.go:7): {"index":4}',
    });
  });

  it.each([true, false])('fail at an unreachable that was hit with the condition %s', async (condition) => {
    expect(await check(line('reachability', condition, { must_hit: false, details: null }))).toMatchObject({
      validity: 'invalid',
      summary: 'n2 reached the unreachable assertion "m"',
    });
  });

  it('do not fail at declarations, or at a sometimes that was never true', async () => {
    const declared = [
      line('always', false, { hit: false }),
      line('reachability', false, { hit: false, must_hit: false }),
    ];
    expect(await check(...declared, line('sometimes', false), line('reachability', true))).toMatchObject({
      validity: 'valid',
      summary: 'no assertion failed; 1 of 2 "sometimes" and "reachable" assertions were covered',
    });
  });

  it('ignore other events and truncated lines, and report a malformed assertion', () => {
    expect(collect('{"antithesis_setup":{}}', line('always', false).slice(0, 40))).toEqual({
      assertions: [],
      malformed: [],
    });
    expect(collect(line('never', false)).malformed).toEqual([
      expect.stringContaining('n2 wrote a malformed assertion (assert_type'),
    ]);
  });

  const failure = line('always', false, { details: { age: 9 } });

  it.each([
    ['a non-finite number', failure.replace('9', '-Infinity'), undefined],
    ['a falsy condition', failure.replace('false', '[]'), undefined],
    ['a cut in its details', failure.slice(0, -6), undefined],
    ['half a line before it', `{"antithesis_assert":{"ass${failure}`, undefined],
    ['broken JSON in its details', failure.replace('9', '<object>'), 'not valid JSON'],
    ['a wrong location', line('always', false, { location: { begin_line: 'x' } }), 'location.begin_line'],
    ['a hole before it', `\0\0\0${failure}`, 'truncated the file'],
  ])('keep a failure with %s', async (_, text, problem) => {
    expect((await check(text)).violations).toMatchObject([{ name: 'assertion:m' }]);
    expect(collect(text).malformed).toEqual(problem === undefined ? [] : [expect.stringContaining(problem)]);
  });

  it('accept a truthy condition, and a declaration that was cut', async () => {
    const declaration = line('always', false, { hit: false });
    const lines = [failure.replace('false', '{"a":1}'), declaration.slice(0, declaration.indexOf('"hit"'))];
    expect(collect(...lines)).toMatchObject({ assertions: [{ passes: 1, failures: 0 }], malformed: [] });
  });

  it('can be allowed one by one', async () => {
    const { assertions } = collect(failure, line('always', false, { message: 'a, b are equal' }));
    const allowing = (...allow: string[]) =>
      assertionChecker(assertions, allow).check(History.of([]), budget({}));
    expect((await allowing('assertion:m')).violations).toMatchObject([{ name: 'assertion:a-b-are-equal' }]);
    expect(await allowing('assertion:m', 'assertion:a b are equal')).toMatchObject({
      validity: 'valid',
      caveat: 'failed but allowed: assertion:m, assertion:a-b-are-equal',
    });
  });

  it('survive a process that overwrites the line of another', () => {
    const [sampled, pass] = [new SampledOutput(), line('always', true)];
    for (const output of [failure.slice(0, 70), `${failure}\n`, `${pass}\n\n`]) sampled.add(output);
    expect(collectAssertions(new Map([['n1', sampled.restore(`${pass}\n\n`)]]))).toMatchObject({
      assertions: [{ passes: 1, failures: 1 }],
      malformed: [],
    });
  });

  it('survive a child process that truncates the file', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-assertions-'));
    onTestFinished(() => rm(directory, { recursive: true }));
    const node = { name: 'n1', dataDirectory: join(directory, 'data'), logFiles: [join(directory, 'log')] };
    const collector = new AssertionCollector({ assertionOutput: readAssertionOutput }, [
      node as unknown as Node,
    ]);
    await using parent = await open(assertionFile(node, 1), 'w');
    collector.observe({ time: 0 });
    await parent.write(`${failure}\n`);
    await writeFile(assertionFile(node, 1), `${line('reachability', true)}\n`);
    expect(await collector.collect()).toMatchObject({
      assertions: [{ passes: 1 }, { failures: 1 }],
      problems: [],
    });
  });
});
