// The processes of the local environment: their groups, and that none survives.

import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { clean } from '../../core/clean-up/clean-up.ts';
import { unsettledEntries } from '../../core/clean-up/ledger.ts';
import type { Capability, Environment, Node, UnexpectedExit } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { identityOf, type ProcessIdentity, send, stateOf } from '../../core/process/os-process.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { askOverTcp, contractCommand } from '../../core/testdata/contract-over-tcp.ts';
import { type LocalOptions, localEnvironment } from './provider.ts';

const soon = { timeout: 30_000, interval: 10 };
let directory: string;
let exits: UnexpectedExit[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-local-'));
  exits = [];
});

afterEach(() => {
  rmSync(directory, { recursive: true, force: true });
});

async function up(
  options: LocalOptions = {},
  nodes = ['n1'],
  onLost?: (reason: string) => void,
  needs: readonly Capability[] = [],
): Promise<Environment> {
  const environment = await localEnvironment(options).up({
    nodes,
    ports: ['client', 'peer'],
    directory,
    signal: new AbortController().signal,
    onUnexpectedExit: (exit) => exits.push(exit),
    needs,
    ...(onLost === undefined ? {} : { onLost }),
  });
  onTestFinished(() => environment.abandon());
  return environment;
}

function only(environment: Environment): Node {
  const [node] = environment.nodes;
  if (node === undefined) throw new Error('no node');
  return node;
}

const ask = (node: Node, request: object) => askOverTcp(node.endpoint('client'), request, 20_000);

async function start(environment: Environment): Promise<void> {
  for (const node of environment.nodes) await node.start(contractCommand(node, environment.nodes));
  for (const node of environment.nodes) await vi.waitFor(() => ask(node, { do: 'hello' }), soon);
}

function known(pid: number | undefined): ProcessIdentity {
  const identity = pid === undefined ? undefined : identityOf(pid);
  if (identity === undefined) throw new Error(`no process ${pid}`);
  return identity;
}

/** The agent according to the ledger, the only place that has its process id. */
function agentOf(directory: string): ProcessIdentity {
  for (const { what, undo } of unsettledEntries(directory)) {
    if (what.includes('agent') && undo.kind === 'end-group') return undo;
  }
  throw new Error('the ledger does not name the agent');
}

const isDead = (process: ProcessIdentity) => expect.poll(() => stateOf(process), soon).toBe('dead');

async function begotten(node: Node, apart = false): Promise<ProcessIdentity> {
  return known(((await ask(node, { do: 'beget', apart })) as { pid: number }).pid);
}

test('the log has all that a Node.js process printed before its exit, and its directory no copy', async () => {
  await using environment = await up();
  const node = only(environment);
  const script = "console.log('x'.repeat(3e6)); console.error('last words'); process.exit(7)";
  await node.start({ argv: [process.execPath, '-e', script] });
  await expect.poll(() => exits.length, soon).toBe(1);
  const log = await readFile(node.logFiles[0]!, 'utf8');
  expect([log.length, log.slice(-12)]).toEqual([3e6 + 12, '\nlast words\n']);
  expect(await readdir(join(directory, 'nodes/n1'))).toEqual(['data', 'log.txt']);
});

test('signals reach the children of a program', async () => {
  await using environment = await up();
  await start(environment);
  const node = only(environment);
  const child = await begotten(node);
  await node.signal('SIGSTOP');
  expect(stateOf(child)).toBe('paused');
  await node.signal('SIGCONT');
  expect(stateOf(child)).toBe('running');
  await node.signal('SIGKILL');
  expect(stateOf(child)).toBe('dead');
});

/** Programs that start the server in other ways than as their child in their group; `"$@"` is its command. */
const wrappers = {
  'in another session': 'setsid "$@" & wait',
  'in another group': 'set -m; "$@" & wait',
  'forked twice': '(setsid "$@" &); sleep 1000',
  'forked twice, without its environment': '(cd / && env -i setsid "$@" &); sleep 1000',
  'started again while the program ends': 'trap "exit 0" TERM; while :; do setsid "$@"; done',
};

test.runIf(process.platform === 'linux').each(Object.entries(wrappers))(
  'signals reach a server that is %s',
  async (_, script) => {
    await using environment = await up();
    const node = only(environment);
    const hello = () => ask(node, { do: 'hello' });
    for (const end of ['SIGKILL', 'SIGTERM'] as const) {
      const { argv } = contractCommand(node, environment.nodes);
      await node.start({ argv: ['sh', '-c', script, 'sh', ...argv] });
      await vi.waitFor(hello, soon);
      await node.signal('SIGSTOP');
      await expect(askOverTcp(node.endpoint('client'), { do: 'hello' }, 200)).rejects.toThrow(/no answer/);
      await node.signal('SIGCONT');
      await hello();
      await node.signal(end);
      await expect(hello()).rejects.toThrow(/ECONNREFUSED/);
    }
  },
);

test('a signal that did not reach what listens on the port for clients has failed', async () => {
  await using environment = await up();
  const node = only(environment);
  await node.start({ argv: ['sleep', '1000'] });
  const stranger = createServer();
  const { host, port } = node.listen('client');
  await new Promise<void>((resolve) => stranger.listen(port, host, resolve));
  const reason = `did not reach its server: process ${process.pid} is listening on port ${port}`;
  await expect(node.signal('SIGSTOP')).rejects.toThrow(reason);
  await expect(node.signal('SIGKILL')).rejects.toThrow(reason);
  stranger.close();
});

test('children of a dead program are killed before its restart', async () => {
  await using environment = await up();
  await start(environment);
  const child = await begotten(only(environment));
  await ask(only(environment), { do: 'exit', code: 1, words: 'bye' });
  await expect.poll(() => exits, soon).toHaveLength(1);
  expect(stateOf(child)).toBe('running');
  await start(environment);
  expect(stateOf(child)).toBe('dead');
});

test('a program that is seen dead can be started before the agent has noticed its exit', async () => {
  await using environment = await up();
  const node = only(environment);
  await node.start({ argv: ['sleep', '1000'] });
  const [agent, first] = [agentOf(directory), known(node.pid())];
  send(agent.pid, 'SIGSTOP');
  await expect.poll(() => stateOf(agent), soon).toBe('paused');
  send(first.pid, 'SIGKILL');
  await expect.poll(() => node.state(), soon).toBe('dead');
  const started = node.start({ argv: ['sleep', '1000'] });
  // The request and the exit reach the agent together.
  await new Promise(setImmediate);
  send(agent.pid, 'SIGCONT');
  await started;
  expect(exits).toMatchObject([{ node: 'n1', signal: 'SIGKILL' }]);
  expect(await node.state()).toBe('running');
  await expect(node.start({ argv: ['true'] })).rejects.toThrow('its process is already running');
});

test('disposing kills running and paused programs, orphans, and processes that left their group', async () => {
  const environment = await up({}, ['n1', 'n2', 'n3']);
  await start(environment);
  const [n1, n2, n3] = environment.nodes as [Node, Node, Node];
  const processes = [agentOf(directory), ...environment.nodes.map((node) => known(node.pid()))];
  processes.push(await begotten(n1), await begotten(n1, true), await begotten(n3));
  await ask(n3, { do: 'exit', code: 0, words: '' });
  await expect.poll(() => exits, soon).toHaveLength(1);
  await n2.signal('SIGSTOP');
  await environment[Symbol.asyncDispose]();
  expect(processes.map(stateOf)).toEqual(processes.map(() => 'dead'));
  expect(unsettledEntries(directory)).toEqual([]);
  expect(exits).toHaveLength(1);
});

test('abandoning kills everything at once', async () => {
  const environment = await up({}, ['n1', 'n2']);
  await start(environment);
  const [n1, n2] = environment.nodes as [Node, Node];
  await n1.signal('SIGSTOP');
  const processes = [agentOf(directory), known(n1.pid()), known(n2.pid())];
  environment.abandon();
  for (const process of processes) await isDead(process);
  await environment[Symbol.asyncDispose]();
});

test('the loss of the agent kills the programs, and the next call fails', async () => {
  const environment = await up();
  await start(environment);
  const node = only(environment);
  const program = known(node.pid());
  const agent = agentOf(directory);
  send(agent.pid, 'SIGKILL');
  await isDead(program);
  await vi.waitFor(() => expect(node.state()).rejects.toThrow(EnvironmentError), soon);
  await expect(environment.net.heal()).rejects.toThrow(/agent exited \(SIGKILL\)/);
  await expect(node.signal('SIGKILL')).rejects.toThrow(EnvironmentError);
  expect(exits).toEqual([]);
  await environment[Symbol.asyncDispose]();
});

test('ports in use are skipped, and too few free ports are an error', async () => {
  const stranger = createServer();
  await new Promise<void>((resolve) => stranger.listen(0, '127.0.0.1', resolve));
  const { port: taken } = stranger.address() as AddressInfo;
  const range = { from: taken - 10, to: taken + 10 };
  try {
    await using environment = await up({ ports: range }, ['n1', 'n2']);
    for (const node of environment.nodes) {
      for (const { port } of [node.endpoint('client'), node.endpoint('peer')]) {
        expect(port).not.toBe(taken);
        expect(port).toBeGreaterThanOrEqual(range.from);
        expect(port).toBeLessThan(range.to);
      }
    }
    await expect(up({ ports: { from: 21_400, to: 21_405 } }, ['n1', 'n2'])).rejects.toThrow(
      /21400 and 21404/,
    );
  } finally {
    stranger.close();
  }
});

test('a port that was taken before the start is an error with its node and port', async () => {
  await using environment = await up();
  const node = only(environment);
  const { host, port } = node.listen('peer');
  const stranger = createServer();
  await new Promise<void>((resolve) => stranger.listen(port, host, resolve));
  const attempt = node.start(contractCommand(node, environment.nodes));
  await expect(attempt).rejects.toThrow(new RegExp(`n1.*${port} \\(peer\\).*in use`));
  await new Promise((resolve) => stranger.close(resolve));
  await start(environment);
});

test.each(['../n1', '', 'a b'])('the node name %j is refused', async (name) => {
  await expect(up({}, [name])).rejects.toThrow(/invalid node name/);
});

test('a power failure loses what was not synced, and nothing else', async () => {
  await using environment = await up({}, ['n1'], undefined, ['power']);
  const node = only(environment);
  const lack = environment.lacks('power');
  // Other users cannot mount a disk.
  if (lack !== undefined) return expect(lack).toMatch(/requires root on Linux/);
  const inData = (script: string) =>
    node.run?.({ argv: ['sh', '-c', `cd ${node.dataDirectory} && ${script}`] });
  // The store is not to blame for files that its adapter wrote before the start.
  await inData('echo set-up >0');
  await node.start({ argv: ['sleep', '60'] });
  await inData('echo kept >a && sync a && echo lost >b');
  await node.power?.off();
  expect(await node.state()).toBe('dead');
  expect(await inData('cat *')).toBe('set-up\nkept');
});

test('a disk that cannot be mounted again after a power loss ends the run', async () => {
  const losses: string[] = [];
  await using environment = await up({}, ['n1'], (reason) => losses.push(reason), ['power']);
  const node = only(environment);
  const lack = environment.lacks('power');
  if (lack !== undefined) return expect(lack).toMatch(/requires root on Linux/);
  // A mount on the disk keeps it from being unmounted.
  await node.run?.({
    argv: ['sh', '-c', 'mkdir "$0" && mount -t tmpfs busy "$0"', `${node.dataDirectory}/busy`],
  });
  await expect(node.power?.off()).rejects.toThrow();
  expect(losses).toEqual([expect.stringMatching(/^the disk of n1 could not be mounted again .*busy/s)]);
});

/** A controller in another process, which starts two nodes, pauses one, and prints their process ids. */
async function controllerProcess(): Promise<{
  controller: ReturnType<typeof spawn>;
  processes: readonly ProcessIdentity[];
}> {
  const program = join(directory, 'controller.mjs');
  const from = (path: string) => JSON.stringify(pathToFileURL(scriptPath(path)).href);
  writeFileSync(
    program,
    `import { localEnvironment } from ${from('harness/environments/local/provider.ts')};
    const environment = await localEnvironment().up({
      nodes: ['n1', 'n2'], ports: ['client'], directory: ${JSON.stringify(directory)},
      signal: new AbortController().signal, onUnexpectedExit() {},
    });
    for (const node of environment.nodes) {
      await node.start({ argv: [process.execPath, '-e', 'setInterval(() => undefined, 1000)'] });
    }
    await environment.nodes[1].signal('SIGSTOP');
    console.log(JSON.stringify(environment.nodes.map((node) => node.pid())));
    setInterval(() => undefined, 1000);`,
  );
  const controller = spawn(process.execPath, [program], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => {
    controller.kill('SIGKILL');
  });
  const line = await new Promise<string>((resolve, reject) => {
    createInterface({ input: controller.stdout }).on('line', resolve);
    controller.on('exit', (code) => reject(new Error(`the controller ended with code ${code}`)));
  });
  const pids = JSON.parse(line) as number[];
  return { controller, processes: [agentOf(directory), ...pids.map(known)] };
}

test('everything ends when the controller is killed by SIGKILL', async () => {
  const { controller, processes } = await controllerProcess();
  expect(processes.map(stateOf)).toEqual(['running', 'running', 'paused']);
  controller.kill('SIGKILL');
  for (const process of processes) await isDead(process);
});

test('clean does not touch a live run, and kills what a killed controller and agent left', async () => {
  const { controller, processes } = await controllerProcess();
  const [agent, n1, n2] = processes as [ProcessIdentity, ProcessIdentity, ProcessIdentity];
  expect((await clean(directory)).runs).toEqual([{ directory, state: 'live', removed: [], left: [] }]);
  expect(stateOf(n1)).toBe('running');

  // A stopped agent cannot clean up before it is killed itself.
  send(agent.pid, 'SIGSTOP');
  controller.kill('SIGKILL');
  await isDead(known(controller.pid));
  send(agent.pid, 'SIGKILL');
  await isDead(agent);
  expect([n1, n2].map(stateOf)).toEqual(['running', 'paused']);

  const [run] = (await clean(directory)).runs;
  expect(run?.state).toBe('clean');
  expect(run?.removed).toEqual([
    `n2's paused process (process group ${n2.pid})`,
    `n1's process (process group ${n1.pid})`,
  ]);
  expect([n1, n2].map(stateOf)).toEqual(['dead', 'dead']);
  expect((await clean(directory)).runs).toEqual([{ directory, state: 'clean', removed: [], left: [] }]);
});

test('changes are recorded in the ledger and settled', async () => {
  await using environment = await up({}, ['n1', 'n2']);
  await start(environment);
  const open = () => unsettledEntries(directory).map(({ what }) => what);
  await environment.net.cut(new Map([['n1', new Set(['n2'])]]));
  await environment.nodes[1]?.signal('SIGSTOP');
  expect(open()).toEqual([
    'all processes of the run',
    "the environment's agent",
    "n1's process",
    "n2's process",
    'drop n2→n1',
    "n2's paused process",
  ]);
  await environment.nodes[1]?.signal('SIGKILL');
  await environment.net.heal();
  await expect
    .poll(open, soon)
    .toEqual(['all processes of the run', "the environment's agent", "n1's process"]);
  expect(existsSync(join(directory, 'nodes', 'n1', 'data'))).toBe(true);
});

test('nodes reach each other without the proxy that the user has set', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('HTTP_PROXY', 'http://127.0.0.1:1');
  for (const name of ['no_proxy', 'NO_PROXY']) vi.stubEnv(name, '');
  const file = join(directory, 'no-proxy');
  await only(await up()).start({ argv: ['sh', '-c', `echo "$NO_PROXY" >${file}; exec sleep 600`] });
  await expect.poll(() => readFile(file, 'utf8')).toBe('127.0.0.1\n');
});
