// Runs commands and programs in a node's machine, through the script of machine-script.ts.

import { createInterface } from 'node:readline';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Shell, ShellResult } from '../../harness/core/process/shell.ts';
import { ShellCommands } from '../../harness/core/process/shell-commands.ts';
import type { Attached } from '../engine/attach-stream.ts';

/** How a program ended. One of `code` and `signal` is null. */
export interface ProcessExit {
  readonly pid: number;
  readonly code: number | null;
  readonly signal: string | null;
}

const defaultTimeoutMs = 10_000;

export class MachineShell implements Shell {
  readonly #attached: Attached;
  readonly #commands: ShellCommands;

  /** `name` is the node's name, for messages. */
  constructor(name: string, attached: Attached, onProcessExit: (end: ProcessExit) => void) {
    this.#attached = attached;
    this.#commands = new ShellCommands(
      (reason) => new EnvironmentError(`${name}: ${reason}`, { node: name }),
    );
    // A failed write means that the machine is gone, which `closed` reports.
    attached.stdin.on('error', () => undefined);
    createInterface({ input: attached.stdout }).on('line', (line) => {
      if (this.#commands.receive(line)) return;
      const [, pid, status] = /^ended (\d+) (\d+)$/.exec(line) ?? [];
      // Later than what follows `start`, whose answer may have come with this line.
      if (pid !== undefined) setImmediate(() => onProcessExit(programEnd(Number(pid), Number(status))));
    });
    void attached.closed.then(() => this.#commands.end('its container is gone'));
  }

  async run(script: string, timeoutMs = defaultTimeoutMs): Promise<ShellResult> {
    const { stdout, status } = await this.#ask('run', script, timeoutMs);
    return { stdout: Buffer.from(stdout, 'base64').toString('utf8'), status };
  }

  /** Starts a program as the leader of a process group, and returns its id. `script` must end in `exec`. */
  async start(script: string): Promise<number> {
    return Number((await this.#ask('start', script, defaultTimeoutMs)).stdout);
  }

  /** The machine keeps running after this connection has ended. */
  keep(): void {
    this.#attached.stdin.write('0 keep -\n');
  }

  #ask(kind: 'run' | 'start', script: string, timeoutMs: number): Promise<ShellResult> {
    const body = Buffer.from(script, 'utf8').toString('base64');
    return this.#commands.run((id) => this.#attached.stdin.write(`${id} ${kind} ${body}\n`), timeoutMs);
  }
}

const signals = new Map([
  [1, 'SIGHUP'],
  [2, 'SIGINT'],
  [3, 'SIGQUIT'],
  [4, 'SIGILL'],
  [6, 'SIGABRT'],
  [7, 'SIGBUS'],
  [8, 'SIGFPE'],
  [9, 'SIGKILL'],
  [11, 'SIGSEGV'],
  [13, 'SIGPIPE'],
  [15, 'SIGTERM'],
]);

/** A shell reports a signal as 128 plus its number. We assume that processes do not exit with such codes themselves. */
function programEnd(pid: number, status: number): ProcessExit {
  const signal = signals.get(status - 128);
  return signal === undefined ? { pid, code: status, signal: null } : { pid, code: null, signal };
}
