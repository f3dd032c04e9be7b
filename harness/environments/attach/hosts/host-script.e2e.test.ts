// The shell functions of a host, run by the shell of this machine. Programs and firewall are stand-ins in a directory.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { HostNode, type HostPlace } from './host-node.ts';
import { commandLines, guardScript, hostFunctions } from './host-script.ts';

let directory: string;
let program: string;
const opened: (() => void)[] = [];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-host-'));
  // The name by which the functions find its processes.
  program = `fl${directory.slice(-6)}`;
  copyFileSync('/bin/sleep', join(directory, program));
  // A firewall whose rules are the lines of a file.
  writeFileSync(
    join(directory, 'iptables'),
    `#!/bin/sh
rules=${directory}/rules
case "$*" in
  *-S*) cat $rules ;;
  *-D*) grep -q INPUT $rules && echo '-N FAULTLINE' > $rules ;;
  *'-X FAULTLINE') : > $rules ;;
esac
`,
  );
  chmodSync(join(directory, 'iptables'), 0o755);
  writeFileSync(join(directory, 'rules'), '');
});

afterEach(() => {
  for (const close of opened.splice(0)) close();
  for (const { pid } of processes()) process.kill(pid, 'SIGKILL');
  rmSync(directory, { recursive: true, force: true });
});

/** The processes of the server. */
function processes(): readonly { readonly pid: number; readonly isStopped: boolean }[] {
  return readdirSync('/proc').flatMap((name) => {
    try {
      const [, found, state = ''] =
        /^\d+ \((.*)\) (\S)/.exec(readFileSync(`/proc/${name}/stat`, 'utf8')) ?? [];
      return found === program && state !== 'Z' ? [{ pid: Number(name), isStopped: state === 'T' }] : [];
    } catch {
      return [];
    }
  });
}

/** Starts the program in a cgroup, as systemd does. */
function installSystemctl(): void {
  const group = join(directory, 'db.service');
  writeFileSync(
    join(directory, 'systemctl'),
    `#!/bin/sh
case "$*" in
  'show -p ControlGroup db') echo ControlGroup=/db.service ;;
  '--no-block start db')
    mkdir -p ${group}
    ${join(directory, program)} 600 >/dev/null 2>&1 &
    echo $! > ${group}/cgroup.procs ;;
esac
`,
  );
  chmodSync(join(directory, 'systemctl'), 0o755);
}

/** A host that is held by a run, which sends heartbeats unless it is silent. */
function host(mark: string, { service, isSilent = false }: { service?: string; isSilent?: boolean } = {}) {
  const start = `${join(directory, program)} 600`;
  const functions = hostFunctions(
    { mark, owner: `the run ${mark}` },
    service === undefined ? { process: program, startCommand: start } : { service },
    { directory: join(directory, 'held'), cgroups: directory },
  );
  const shell = spawn('sh', ['-c', guardScript(functions)], {
    env: { ...process.env, PATH: `${directory}:${process.env['PATH']}` },
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  shell.stdin.on('error', () => undefined);
  const heartbeats = setInterval(() => !isSilent && shell.stdin.writable && shell.stdin.write('\n'), 500);
  opened.push(() => {
    clearInterval(heartbeats);
    shell.kill('SIGKILL');
  });
  const lines: string[] = [];
  const waiting = new Set<() => void>();
  createInterface({ input: shell.stdout }).on('line', (line) => {
    lines.push(line);
    for (const check of waiting) check();
  });
  const line = (pattern: RegExp) =>
    new Promise<string>((resolve) => {
      const check = () => {
        const found = lines.find((one) => pattern.test(one));
        if (found !== undefined) resolve(found);
      };
      waiting.add(check);
      check();
    });
  let id = 0;
  return {
    line,
    run: async (script: string) => {
      shell.stdin.write(commandLines(++id, script));
      const status = await line(new RegExp(`^done ${id} `));
      const prefix = `out ${id} `;
      const output = lines.filter((one) => one.startsWith(prefix)).map((one) => one.slice(prefix.length));
      return [...output, status.slice(-1)];
    },
    /** The connection ends. */
    end: () => shell.stdin.end(),
    crash: async () => {
      shell.kill('SIGKILL');
      await once(shell, 'exit');
    },
  };
}

test('signals act on the program, and their effect is seen', { timeout: 60_000 }, async () => {
  const { run, line, end } = host('a1');
  await line(/^ready$/);
  expect(await run('start_and_wait 1000')).toEqual([expect.stringMatching(/^[RSD]$/), '0']);
  const [{ pid } = { pid: 0 }] = processes();
  expect(await run('signal_program STOP paused 1000')).toEqual([`paused ${pid}`, '0']);
  expect(await run('signal_program CONT running 1000')).toEqual([`running ${pid}`, '0']);
  expect(await run('signal_program KILL dead 1000')).toEqual([`dead ${pid}`, '0']);
  expect(await run('signal_program KILL dead 1000')).toEqual(['dead', '0']);
  const endsBeforeTheSignal = 'find_program() { pids=" 999999999" letters=; }';
  expect(await run(`${endsBeforeTheSignal}; signal_program KILL dead 1000`)).toEqual(['dead 999999999', '0']);
  end();
  await line(/^undone$/);
  await expect.poll(processes).toEqual([expect.objectContaining({ isStopped: false })]);
});

test('a process is found by its name without the suffix that Node.js adds', { timeout: 60_000 }, async () => {
  // With the suffix, it must fit into the kernel's 15 characters.
  program = program.slice(-4);
  const { run, line } = host('a9');
  await line(/^ready$/);
  program += '-MainThread';
  copyFileSync('/bin/sleep', join(directory, program));
  await run(`${join(directory, program)} 600 </dev/null >/dev/null 2>&1 &`);
  await expect.poll(() => run('find_program; set -- $pids; echo $#')).toEqual(['1', '0']);
});

test('signals reach what the program has started in another session', { timeout: 60_000 }, async () => {
  // The program is a shell, and its server has another name.
  copyFileSync('/bin/sh', join(directory, program));
  copyFileSync('/bin/sleep', join(directory, 'server'));
  const { run, line } = host('a4');
  await line(/^ready$/);
  const start = `${join(directory, program)} -c "setsid ${join(directory, 'server')} 600 & wait"`;
  await run(`${start} </dev/null >/dev/null 2>&1 &`);
  await expect.poll(() => run('find_program; set -- $pids; echo $#')).toEqual(['2', '0']);
  const [, server] = (await run('find_program; printf "%s\\n" $pids')) as [string, string];
  // The child has the shell's name until it has executed the server.
  await expect.poll(() => readFileSync(`/proc/${server}/comm`, 'utf8')).toBe('server\n');
  const stateOfServer = async () => (await run(`read_states ${server}; echo "state $letters"`))[0];
  await run('signal_program STOP paused 1000');
  expect(await stateOfServer()).toBe('state T');
  await run('signal_program CONT running 1000');
  // A resumed process is runnable until it gets a CPU and sleeps again.
  await expect.poll(stateOfServer).toBe('state S');
  await run('signal_program KILL dead 1000');
  expect(await stateOfServer()).toBe('state ');
});

test('a server that does not belong to the program is named before a signal', {
  timeout: 60_000,
}, async () => {
  const { run, line } = host('a5');
  await line(/^ready$/);
  await run('start_and_wait 1000');
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  opened.push(() => server.close());
  const shell = {
    facts: { pids: [] },
    run: async (script: string) => ({ stdout: (await run(script)).slice(0, -1).join('\n'), status: 0 }),
  };
  const nothing = () => undefined;
  const node = new HostNode('db', {
    place: { shell } as unknown as HostPlace,
    stop: () => Promise.resolve(),
    refuseEnd: () => undefined,
    program,
    restartPolicy: undefined,
    endpoint: () => ({ host: '127.0.0.1', port }),
    portNumber: () => port,
    addressOf: () => '127.0.0.1',
    onUnexpectedExit: nothing,
    note: nothing,
  });
  await expect(node.signal('SIGSTOP')).rejects.toThrow(
    new RegExp(`port ${port} is served by \\S+ \\(PID ${process.pid}\\)`),
  );
  expect(processes()).toEqual([expect.objectContaining({ isStopped: false })]);
});

test('signals do not reach another process with the same name', { timeout: 60_000 }, async () => {
  const { run, line } = host('a3');
  await line(/^ready$/);
  await run('start_and_wait 1000');
  // Its own children belong to it.
  const inner = `${join(directory, program)} 600`;
  expect(await run('find_program; list_ambiguous | wc -l')).toEqual(['0', '0']);
  const other = spawn(join(directory, program), ['601'], { stdio: 'ignore' });
  await expect.poll(processes).toHaveLength(2);
  // The shell lists PIDs as text, so 10011 comes before 9963. Sort by the command instead.
  expect(await run('find_program; list_ambiguous | sort -k 3')).toEqual([
    expect.stringContaining(inner),
    `command ${other.pid}: ${join(directory, program)} 601 `,
    '0',
  ]);
  expect(await run('signal_program KILL dead 1000')).toEqual([expect.stringMatching(/^ambiguous/), '0']);
  expect(processes()).toHaveLength(2);
  other.kill('SIGKILL');
});

test('signals reach several programs by their names', { timeout: 60_000 }, async () => {
  const server = `s${program.slice(1)}`;
  copyFileSync('/bin/sleep', join(directory, server));
  const { run, line } = host('a6');
  await line(/^ready$/);
  await run(`process=${program},${server}; start_and_wait 1000`);
  const other = spawn(join(directory, server), ['600'], { stdio: 'ignore' });
  const both = `process=${program},${server}`;
  await expect.poll(() => run(`${both}; find_program; set -- $pids; echo $#`)).toEqual(['2', '0']);
  const ended = once(other, 'exit');
  expect(await run(`${both}; signal_program KILL dead 1000`)).toEqual([expect.stringMatching(/^dead/), '0']);
  expect(await ended).toEqual([null, 'SIGKILL']);
  expect(processes()).toEqual([]);
});

test('a service of systemd is found by its cgroup, and started again', { timeout: 60_000 }, async () => {
  installSystemctl();
  const { run, line, end } = host('a2', { service: 'db' });
  await line(/^ready$/);
  expect(await run('signal_program KILL dead 1000')).toEqual(['dead', '0']);
  expect(await run('start_and_wait 1000')).toEqual([expect.stringMatching(/^[RSD]$/), '0']);
  // The process is in the cgroup before it has executed the program and got its name.
  await expect.poll(processes).toHaveLength(1);
  const [{ pid } = { pid: 0 }] = processes();
  expect(await run('signal_program KILL dead 1000')).toEqual([`dead ${pid}`, '0']);
  expect(processes()).toEqual([]);
  end();
  await line(/^undone$/);
  await expect.poll(processes).toHaveLength(1);
});

test.each([[['']], [['systemd']], [['unified']], [['unified', 'systemd']]])(
  'the processes of a service are listed once with the cgroup hierarchies %j',
  { timeout: 60_000 },
  async (roots) => {
    installSystemctl();
    const { pid } = spawn(join(directory, program), ['600'], { stdio: 'ignore' });
    for (const root of roots) {
      mkdirSync(join(directory, root, 'db.service'), { recursive: true });
      writeFileSync(join(directory, root, 'db.service/cgroup.procs'), `${pid}\n`);
    }
    const functions = hostFunctions(
      { mark: 'a7', owner: 'a test' },
      { service: 'db' },
      { cgroups: directory },
    );
    const { stdout } = await execa('sh', ['-c', `${functions}\nfind_program; echo $pids`], {
      env: { PATH: `${directory}:${process.env['PATH']}` },
    });
    expect(stdout).toBe(String(pid));
  },
);

test('rules and pauses end with the connection', { timeout: 60_000 }, async () => {
  const { run, line, end } = host('b2');
  await line(/^ready$/);
  await run('start_and_wait 1000');
  await run('signal_program STOP paused 1000');
  await run(`echo > "$held/firewall-iptables"; echo '-A INPUT -j FAULTLINE' > ${directory}/rules`);
  end();
  await line(/^undone$/);
  await expect.poll(processes).toEqual([expect.objectContaining({ isStopped: false })]);
  expect(readFileSync(join(directory, 'rules'), 'utf8')).toBe('');
  expect(existsSync(join(directory, 'held'))).toBe(false);
});

test('a connection without heartbeats counts as lost', { timeout: 60_000 }, async () => {
  const { run, line } = host('c3', { isSilent: true });
  await line(/^ready$/);
  await run('start_and_wait 1000');
  await run('signal_program STOP paused 1000');
  await line(/^undone$/);
  await expect.poll(processes).toEqual([expect.objectContaining({ isStopped: false })]);
});

test('a host is held by one run, and the next one undoes what a crashed guard left', {
  timeout: 60_000,
}, async () => {
  const first = host('d4');
  await first.line(/^ready$/);
  await first.run('start_and_wait 1000');
  await first.run('signal_program STOP paused 1000');
  await host('e5').line(/^held the run d4$/);
  expect(processes()).toEqual([expect.objectContaining({ isStopped: true })]);
  await first.crash();
  first.end();
  const next = host('f6');
  await next.line(/^ready$/);
  expect(processes()).toEqual([expect.objectContaining({ isStopped: false })]);
  next.end();
  await next.line(/^undone$/);
});
