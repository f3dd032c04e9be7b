// Simulators that stay alive between runs, so that the controller's code is loaded and compiled only once.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { createInterface, type Interface } from 'node:readline';
import { servingVariable } from './commands.ts';
import { type RunOutcome, type RunRequest, type SimulatorCommand } from './run-simulator.ts';

/** A simulator does not free the memory of earlier runs. */
const maxRuns = 40;
const doneLine = 'faultline-simulator-done';

/** By the key of their command. */
const idle = new Map<string, WarmSimulator[]>();

/** Simulators whose commands have the same `key` are interchangeable. If one exits during the run, the run has no summary. */
export async function runWarm(
  command: SimulatorCommand,
  key: string,
  request: RunRequest,
): Promise<RunOutcome> {
  const simulator = idle.get(key)?.pop() ?? new WarmSimulator(command);
  const wasWarm = simulator.runs > 0;
  const isDone = await simulator.run(request);
  if (isDone && !request.signal.aborted && simulator.runs < maxRuns)
    idle.set(key, [...(idle.get(key) ?? []), simulator]);
  else await simulator.stop();
  if (isDone) return { exitCode: JSON.parse(readFileSync(request.summary, 'utf8')).exitCode, wasWarm };
  return { exitCode: simulator.exitCode ?? 1, wasWarm };
}

export async function stopWarmSimulators(): Promise<void> {
  const simulators = [...idle.values()].flat();
  idle.clear();
  await Promise.all(simulators.map((simulator) => simulator.stop()));
}

class WarmSimulator {
  runs = 0;
  readonly #child;
  readonly #lines: Interface;
  readonly #exited: Promise<false>;

  constructor({ file, args, env }: SimulatorCommand) {
    this.#child = spawn(file, ['--serve', ...args], {
      env: { ...env, [servingVariable]: '1' },
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    this.#child.stdin.on('error', () => {});
    this.#lines = createInterface({ input: this.#child.stderr });
    this.#exited = new Promise((resolve) => {
      for (const event of ['close', 'error']) this.#child.on(event, () => resolve(false));
    });
  }

  get exitCode(): number | null {
    return this.#child.exitCode;
  }

  /** Resolves to false if the simulator exits first. */
  async run(request: RunRequest): Promise<boolean> {
    const { seed, out, summary, trace = '', argv, signal, onLine, onSpawn } = request;
    const child = this.#child;
    // The run ends as after Ctrl-C, with what it has recorded.
    const interrupt = (): void => void child.kill('SIGTERM');
    const done = new Promise<true>((resolve) => {
      this.#lines.on('line', (line) => {
        if (line === doneLine) resolve(true);
        else if (line !== '') onLine(line);
      });
    });
    this.runs++;
    this.#hold('ref');
    signal.addEventListener('abort', interrupt);
    if (child.pid !== undefined) onSpawn?.(child.pid, () => child.kill('SIGKILL'));
    child.stdin.write(`${[seed, out, summary, trace, JSON.stringify(argv)].join('\n')}\n`);
    try {
      return await Promise.race([done, this.#exited]);
    } finally {
      signal.removeEventListener('abort', interrupt);
      this.#lines.removeAllListeners('line');
      this.#hold('unref');
    }
  }

  async stop(): Promise<void> {
    this.#hold('ref');
    this.#child.stdin.end();
    await this.#exited;
  }

  /** An idle simulator must not keep this process alive, or stalled user code would go unnoticed. */
  #hold(method: 'ref' | 'unref'): void {
    this.#child[method]();
    (this.#child.stderr as Socket)[method]();
  }
}
