// A Docker engine on a host of its own, which is a set of namespaces. A test may change that host's network in any way.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa, type ResultPromise } from 'execa';
import { scriptPath } from '../harness/core/process/script-path.ts';
import type { Engine } from './engine/engine.ts';
import { helperImage } from './images/helper-image.fixture.ts';

/** The directory of an engine that runs in place of the machine's dockerd. The stage `newer-docker` of `.ci/run` sets it. */
export const newerDocker: string | undefined = process.env['FAULTLINE_NEWER_DOCKER'];

export interface PrivateEngine extends AsyncDisposable {
  readonly socket: string;
  /** The engine's only image at its start. It has Node.js and every package of a helper, because the host has no route out. */
  readonly baseImage: string;
  /** Starts a command on the engine's host, with the engine in DOCKER_HOST. It ends with the host at the latest. */
  start(argv: readonly string[], options?: CommandOptions): ResultPromise<CommandSettings>;
  /** Runs a shell script on the engine's host, and returns its output. Throws if it fails. */
  shell(script: string): Promise<string>;
  forwardIpv6(): Promise<void>;
}

type CommandSettings = { reject: false; all: true; env: Record<string, string> };

interface CommandOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Whether this process cannot start a private engine, which it then says. In CI, that throws. */
export function lacksPrivateEngine(title: string): boolean {
  if (process.platform === 'linux' && process.getuid?.() === 0) return false;
  const problem = `${title}: a private Docker engine needs Linux and root`;
  if (process.env['CI'] !== undefined) throw new Error(`cannot test ${problem}`);
  process.stderr.write(`\nNOT TESTED: ${problem}\n\n`);
  return true;
}

/** The host does not forward IPv6 at first. `shared` is the machine's engine, which supplies the base image. */
export async function startPrivateEngine(shared: Engine): Promise<PrivateEngine> {
  const { name: baseImage } = await helperImage(shared);
  const scripts = scriptPath('../harness/cli/end-to-end/testdata/engines');
  const host = execa(join(scripts, 'isolate.sh'), [join(scripts, 'docker.sh'), newerDocker ?? ''], {
    reject: false,
  });
  const stop = async (): Promise<void> => {
    host.stdin.end();
    await host;
  };
  try {
    const { value: state } = await createInterface({ input: host.stdout })[Symbol.asyncIterator]().next();
    if (state === undefined) throw new Error(`the private engine did not start: ${(await host).stderr}`);
    const socket = join(state, 'docker.sock');
    await execa('docker', ['save', baseImage], { buffer: { stdout: false } }).pipe('docker', [
      `--host=unix://${socket}`,
      'load',
    ]);
    const pid = (await readFile(join(state, 'pid'), 'utf8')).trim();
    return { socket, baseImage, ...commandsOn(pid, socket, baseImage), [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

function commandsOn(
  pid: string,
  socket: string,
  baseImage: string,
): Pick<PrivateEngine, 'start' | 'shell' | 'forwardIpv6'> {
  const namespaces = [`--target=${pid}`, '--net', '--mount', `--pid=/proc/${pid}/ns/pid_for_children`];
  const start: PrivateEngine['start'] = (argv, { cwd = process.cwd(), env } = {}) =>
    execa<CommandSettings>('nsenter', [...namespaces, 'env', `--chdir=${cwd}`, ...argv], {
      env: { DOCKER_HOST: `unix://${socket}`, FAULTLINE_BASE_IMAGE: baseImage, ...env },
      reject: false,
      all: true,
    });
  const shell: PrivateEngine['shell'] = async (script) => {
    const { failed, stdout, all } = await start(['sh', '-ec', script]);
    if (failed) throw new Error(`${script} failed: ${all}`);
    return stdout;
  };
  const forwardIpv6 = async (): Promise<void> => {
    await shell('echo 1 >/proc/sys/net/ipv6/conf/all/forwarding');
  };
  return { start, shell, forwardIpv6 };
}
