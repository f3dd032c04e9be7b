// Tests errors in a user's store file and its client code: they never cause a violation and never hide one.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { processesIn, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;
beforeAll(async () => {
  place = await workplace();
});
afterAll(() => place[Symbol.asyncDispose]());

/** A store in the controller's memory, and a program that only listens. Line numbers count from 1. */
const parts = {
  start:
    'start: ({ listen }) => [process.execPath, "-e", `require("net").createServer().listen(${listen.client.split(":")[1]}, "127.0.0.1")`],',
  read: 'read: (at, key) => data.get(key),',
  write: 'write: (at, key, value) => Boolean(data.set(key, value)),',
};

function storeText(changes: Partial<typeof parts> & { readonly more?: string } = {}): string {
  const { start, read, write } = { ...parts, ...changes };
  return `const data = new Map(); let calls = 0;
export default {
name: 'small',
${start}
${read}
${write}
${changes.more ?? ''}
};`;
}

async function run(text: string, ...more: readonly string[]) {
  await writeFile(join(place.path, 'store.mjs'), text);
  const flags = [
    '--nodes',
    '1',
    '--nemesis',
    'none',
    '--time-limit',
    '3s',
    '--seed',
    '1',
    ...patient,
    ...more,
  ];
  return place.start('test', 'register', '--system', './store.mjs', ...flags);
}

describe("a user's store", { timeout: 400_000 }, () => {
  it('whose `logFiles` throws at the end keeps the violation that its log shows', async () => {
    const { exitCode, stdout } = await run(
      storeText({
        start: parts.start.replace('`require', '`process.stdout.write("PANIC"); require'),
        more: "neverLogged: ['PANIC'], logFiles() { throw new Error('no such log'); },",
      }),
    );
    expect(stdout).toContain('PANIC');
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('whose status has a misspelled field ends a gate at its first sample, without a retry', async () => {
    await writeFile(join(place.path, 'store.mjs'), storeText({ more: 'status: () => ({ trem: 1 }),' }));
    const flags = '--system ./store.mjs --nodes 1 --nemesis none --time-limit 1h --json';
    const { exitCode, stdout } = await place.start('gate', 'register', ...flags.split(' '), ...patient);
    expect(Object.values(JSON.parse(stdout).results)).toMatchObject([
      { attempts: [{ usageError: expect.stringContaining("did you mean 'term'?") }] },
    ]);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it('with an uncaught error in its client code is still checked, with one note', async () => {
    const { exitCode, stdout } = await run(
      storeText({
        read: `read(at, key) { if (++calls > 5) setTimeout(() => { throw new Error('a bug of mine'); });
          return calls === 15 ? 999999 : data.get(key); },`,
      }),
    );
    expect(stdout).toMatch(/^INVALID: .* read 999999/);
    expect(stdout).toMatch(
      /\n {2}- Uncaught error in client code, store\.mjs:5: a bug of mine \(\d+ times\)\.\n/,
    );
    expect(exitCode).toBe(exitCodes.violation);
    const directory = join(place.path, 'faultline-runs', 'latest');
    for (const report of ['results.json', 'report.html', 'summary.md', 'junit.xml'])
      expect(await readFile(join(directory, report), 'utf8')).toContain('a bug of mine');
    const again = await runIn(place.path, ['check', directory]);
    expect(again.stdout).toContain('a bug of mine');
  });

  it('that does not handle the reason of its signal gets a note, not an internal error', async () => {
    const ours = pathToFileURL(scriptPath('bundle/command-line.ts')).href;
    const reason = `Object.assign(new Error('aborted'), { name: 'AbortError', stack: 'AbortError: aborted\\n    at abort (${ours}:1:1)' })`;
    const { stdout } = await run(
      `${storeText({})}\nconst timer = setInterval(() => { if (data.size > 1) { clearInterval(timer); throw ${reason}; } }, 50);`,
    );
    expect(stdout).toContain('Uncaught error in client code: aborted');
  });

  it('whose function returns a non-value gets a note with the line', async () => {
    const { exitCode, stdout } = await run(
      storeText({ read: "read: (at, key) => (++calls % 9 === 0 ? { error: 'no leader' } : data.get(key))," }),
    );
    expect(stdout).toMatch(
      /\n {2}- Bug in client code: read returned {"error":"no leader"}; it must return a single value \(store\.mjs:5\) \(\d+ calls without a result\)\.\n/,
    );
    expect(exitCode, stdout).toBe(exitCodes.valid);
  });

  it('is not convicted for a non-value that it returns before the first write', async () => {
    const { exitCode, stdout } = await run(
      storeText({
        read: "read: (at, key) => (key.includes('canary') || calls++ > 0 ? data.get(key) : { error: 'no leader' }),",
      }),
      // The only client begins with a read.
      '--concurrency',
      '1',
    );
    expect(stdout).toContain('Bug in client code: read returned {"error":"no leader"}');
    expect(exitCode, stdout).toBe(exitCodes.valid);
  });

  it('does not hide an internal error of the harness, which leaves no process running', async () => {
    const ours = pathToFileURL(scriptPath('bundle/command-line.ts')).href;
    const { exitCode, stderr } = await run(
      storeText({
        // The timer begins outside of any call.
        read: `[(setInterval(() => { if (calls > 5)
          throw Object.assign(new Error('ours'), { stack: 'Error: ours\\n    at f (${ours}:1:1)' }); }, 20), 'read')]
          (at, key) { calls++; return data.get(key); },`,
      }),
    );
    expect(stderr).toContain('this is a bug in Faultline, please report it\nError: ours');
    expect(exitCode).toBe(exitCodes.bug);
    expect(await processesIn(place.path)).toEqual([]);
  });

  it('cannot pass by calling process.exit', async () => {
    const { exitCode, stderr } = await run(
      storeText({ read: 'read(at, key) { if (++calls === 5) process.exit(0); return data.get(key); },' }),
    );
    expect(stderr).toContain('process.exit was called');
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it('whose port is already in use causes no violation', async () => {
    // It fails once the run is under way.
    const program = `setInterval(() => { if (require("fs").existsSync("${join(place.path, 'busy')}")) throw new Error("listen EADDRINUSE: address already in use") }, 50)`;
    const read = `async read(at, key) { if (++calls === 20) (await import('node:fs')).writeFileSync('busy', ''); return data.get(key); },`;
    const { exitCode, stdout } = await run(
      storeText({ start: parts.start.replace('`require', `\`${program}; require`), read }),
      '--time-limit',
      '90s',
    );
    expect(stdout).toMatch(/^HARNESS FAILURE: environment \(n1\): its process exited because .*EADDRINUSE/);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it.each([
    [storeText({ start: "start: () => ['./nosuch']," }), exitCodes.harnessFailure, /cannot start \.\/nosuch/],
    [
      storeText({ read: 'read: () => dta,' }),
      exitCodes.usage,
      /read: dta is not defined \(.*store\.mjs:5\)$/m,
    ],
    [
      storeText({
        more: 'cas: (at, key, from, to) => data.get(key) === from ? Boolean(data.set(key, to)) : new Response(),',
      }),
      exitCodes.usage,
      /cas returned a Response; it must return true \(swapped\) or false \(store\.mjs:7\)$/m,
    ],
    [
      storeText({ start: "start: () => ['sh', '-c', 'exit 0']," }),
      exitCodes.harnessFailure,
      /with exit code 0\. If it daemonizes, run it in the foreground; see /,
    ],
  ])('with an invalid definition is rejected in one line', async (text, code, complaint) => {
    const { exitCode, stdout, stderr } = await run(text);
    expect(`${stdout}\n${stderr}`).toMatch(complaint);
    expect(exitCode).toBe(code);
  });

  it('is handled the same way through the API, which restores the error handlers of the program', async () => {
    const script = `import { run, storeSystem } from ${JSON.stringify(pathToFileURL(scriptPath('harness/library.ts')).href)};
import store from './store.mjs';
const mine = () => {};
process.on('uncaughtException', mine);
const { run: { verdict, notes } } = await run({ workload: 'register', system: storeSystem(store), nodes: 1, nemesis: ['none'], timeLimitMs: 2000, overtimeMs: 60000 });
console.log(verdict.conclusion, notes, process.listeners('uncaughtException').includes(mine), process.listenerCount('unhandledRejection'));`;
    const text = storeText({
      read: `read(at, key) { if (++calls === 5) Promise.reject(new Error('lost')); return data.get(key); },`,
    });
    await writeFile(join(place.path, 'store.mjs'), text);
    await writeFile(join(place.path, 'script.mjs'), script);
    const { stdout } = await execa(process.execPath, ['script.mjs'], { cwd: place.path, reject: false });
    expect(stdout).toMatch(/^valid \[\s*'uncaught error in client code, store\.mjs:5: lost'\s*\] true 0$/);
  });
});
