import { expect, it, vi } from 'vitest';
import type { ActionCommand, ActionContext } from '../../../harness/api/adapter-actions.ts';
import { maskSecrets } from '../../../harness/core/secrets/known-secrets.ts';
import { runTestProgram, variablesOf } from './test-program.ts';
import { testBugOf } from './thrown-errors.ts';

const at = (name: string, port: number) => ({
  name,
  host: 'h',
  port,
  client: `h:${port}`,
  url: `http://h:${port}`,
});
const [app, db] = [at('app-1', 80), at('pg', 5432)];
const context: ActionContext = {
  id: 7,
  state: {},
  random: () => 0,
  node: app,
  nodes: [app, db],
  roles: { db: [db] },
};

function run(script: string, more: Partial<ActionCommand> = {}, signal = new AbortController().signal) {
  const program = { command: ['sh', '-c', script], violation: [/not ok/, 9], ...more };
  return runTestProgram(program, variablesOf(program, context), '/', signal);
}

it('passes the addresses, and accepts exit code 0 whatever the output', async () => {
  const script =
    'echo not ok $FAULTLINE_URL $FAULTLINE_DB_PORT $FAULTLINE_APP_1_HOST $FAULTLINE_ID $OWN $PWD';
  expect(await run(script, { env: ({ id }) => ({ OWN: id + 1 }) })).toEqual({
    output: 'not ok http://h:80 5432 h 7 8 /',
  });
});

it('counts only the named failures, and keeps the output around the match', async () => {
  expect(await run('seq 9000; echo "not ok 3" >&2; seq 9000; exit 1')).toEqual({
    failure: { summary: 'the program exited with 1 and printed "not ok 3"' },
    output: expect.stringMatching(/^….*9000\nnot ok 3\n1\n.*…$/s),
  });
  expect((await run('exit 9')).failure).toEqual({ summary: 'the program exited with 9' });
  await expect(run('echo refused; exit 1')).rejects.toThrow('the program exited with 1\nrefused');
});

it('ends the processes that a program leaves behind, which hold its output open', async () => {
  expect(await run('sleep 1000 & echo done')).toEqual({ output: 'done' });
  await expect(run('sleep 1000 & wait', {}, AbortSignal.timeout(50))).rejects.toThrow('timed out');
});

it('calls a missing program a bug in the test', async () => {
  expect(await run('', { command: ['./missing'] }).catch(testBugOf)).toMatch(/^cannot run \.\/missing: /);
});

it("gives each run another key in go test's cache, and keeps the user's settings", async () => {
  const debug = async () => (await run('echo $GODEBUG', { env: () => ({ GODEBUG: 'netdns=go' }) })).output;
  const first = await debug();
  expect(first).toMatch(/^netdns=go,faultline=[\w-]+$/);
  expect(await debug()).not.toBe(first);
});

it('does not let go test answer from its cache', async () => {
  expect(await run('echo $GOFLAGS', { env: () => ({ GOFLAGS: '-race' }) })).toEqual({
    output: '-race -count=1',
  });
  const printing = (line: string) => run('echo "$LINE"', { env: () => ({ LINE: line }) });
  await expect(printing('ok  \texample/orders\t(cached)')).rejects.toThrow('from its cache');
  await expect(printing('{"Output":"ok  \\texample/orders\\t(cached)\\n"}')).rejects.toThrow(
    'from its cache',
  );
  for (const line of [
    'ok  \texample/unit\t(cached)\nok  \texample/orders\t0.012s',
    'ok 1 - reads an order (cached)',
  ])
    expect(await printing(line)).toEqual({ output: line });
});

it('makes the secrets known that a program inherits', async () => {
  vi.stubEnv('SHELL_TOKEN', 'inherited-by-program');
  const { output = '' } = await run('echo $SHELL_TOKEN');
  vi.unstubAllEnvs();
  expect(maskSecrets(output)).toBe('***');
});
