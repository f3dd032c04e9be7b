// Tests checks of many files in one command: a failure with one file does not affect the others.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Workplace, workplace } from '../cli/end-to-end/compiled-tool.fixture.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { scriptPath } from '../core/process/script-path.ts';

let place: Workplace;
beforeAll(async () => {
  place = await workplace();
});
afterAll(async () => {
  await place[Symbol.asyncDispose]();
});

/** A file with this many writes is large enough that all files are checked in separate processes. */
const manyWrites = 20_000;

function history(last: number, writes: number): string {
  const ops = Array.from({ length: writes }, (_, i) =>
    ['invoke', 'ok'].map((type) => ({ type, process: 0, f: 'write', value: i, time: i })),
  ).flat();
  const read = { process: 0, f: 'read', time: writes };
  return [...ops, { ...read, type: 'invoke' }, { ...read, type: 'ok', value: last }]
    .map((op) => `${JSON.stringify(op)}\n`)
    .join('');
}

/** The checking process executes `deed` when it receives the file `deadly.jsonl`. */
async function onDeadly(name: string, deed: string): Promise<Readonly<Record<string, string>>> {
  const file = join(place.path, `${name}.cjs`);
  await writeFile(
    file,
    `if (process.argv[1]?.endsWith('check-worker.js')) {
      process.on('message', ({ task: { path } }) => { if (path === 'deadly.jsonl') { ${deed} } });
    }`,
  );
  return { NODE_OPTIONS: `--max-old-space-size=100 --require=${file}` };
}

const names = ['good.jsonl', 'deadly.jsonl', 'again.jsonl', 'stale.jsonl', 'fine.jsonl'];
const model = ['--model', 'register'];

describe('of many files', () => {
  beforeAll(async () => {
    for (const name of names) {
      const writes = name === 'deadly.jsonl' ? manyWrites : 5;
      await writeFile(join(place.path, name), history(name === 'stale.jsonl' ? 0 : writes - 1, writes));
    }
  });

  it.each([
    [
      'fills the heap',
      'const hog = []; for (;;) hog.push(new Array(1000).fill(0.5));',
      /^its process ran out of memory \(\d+ MB of heap allowed by Node\.js\)$/u,
    ],
    [
      'is killed',
      'process.kill(process.pid, "SIGKILL");',
      /^its process was killed \(SIGKILL\), probably because the machine ran out of memory$/u,
    ],
    ['ends', 'process.exit(7);', /^its process crashed \(exit code 7\)$/u],
  ])(
    'a file whose process %s is unknown, and all others are checked',
    { timeout: 120_000 },
    async (name, deed, why) => {
      const env = await onDeadly(name.replaceAll(' ', '-'), deed);
      const { stdout, stderr, exitCode } = await place.startWith(env, 'check', ...names, ...model);
      const lines = stdout.split('\n');
      expect(lines.map((line) => line.split(':', 2).join(':'))).toEqual([
        'good.jsonl: VALID',
        'deadly.jsonl: UNKNOWN',
        'again.jsonl: VALID',
        'stale.jsonl: INVALID',
        'fine.jsonl: VALID',
      ]);
      const start = 'deadly.jsonl: UNKNOWN: the check did not finish: ';
      expect(lines[1]?.slice(0, start.length)).toBe(start);
      expect(lines[1]?.slice(start.length)).toMatch(why);
      expect([stderr, exitCode]).toEqual(['', exitCodes.violation]);
    },
  );

  it('a file without a verdict is unknown in JSON output too', { timeout: 120_000 }, async () => {
    const env = await onDeadly('json', 'process.exit(7);');
    const json = await place.startWith(
      env,
      'check',
      'good.jsonl',
      'deadly.jsonl',
      'fine.jsonl',
      ...model,
      '--json',
    );
    expect(json.exitCode).toBe(exitCodes.unknown);
    expect(
      (JSON.parse(json.stdout) as { file: string; verdict: string }[]).map(({ file, verdict }) => [
        file,
        verdict,
      ]),
    ).toEqual([
      ['good.jsonl', 'valid'],
      ['deadly.jsonl', 'unknown'],
      ['fine.jsonl', 'valid'],
    ]);
  });

  it('a closed output pipe is not a pass', { timeout: 120_000 }, async () => {
    // The pipe is closed before the first verdict. By the time of the first verdict the others are ready too, so all are
    // written at once.
    await writeFile(join(place.path, 'long.jsonl'), history(manyWrites - 1, manyWrites));
    const argv = [
      scriptPath('harness/cli/main.ts'),
      'check',
      'long.jsonl',
      'again.jsonl',
      'fine.jsonl',
      ...model,
    ];
    const tool = spawn(process.execPath, argv, { cwd: place.path, stdio: ['ignore', 'pipe', 'inherit'] });
    tool.stdout.destroy();
    const [code] = (await once(tool, 'exit')) as [number];
    expect(code).toBe(exitCodes.unknown);
  });
});
