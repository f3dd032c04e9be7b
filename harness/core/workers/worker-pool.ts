// Runs tasks in worker processes that stay warm between tasks. They are processes rather than threads, because V8 ends the
// whole process for some kinds of memory exhaustion, and a crash must end only one task.

import { type ChildProcess, fork } from 'node:child_process';
import { setImmediate } from 'node:timers/promises';
import { loaderFlags } from '../process/project-loader.ts';
import type { FromWorker, Reply, ToWorker } from './worker-messages.ts';

/** The end of a crashed worker's output says why it crashed. */
const MAX_KEPT_OUTPUT = 16_384;

export interface WorkerCrash {
  /** `exit code 7` or `signal SIGKILL`. */
  readonly exit: string;
  readonly signal: NodeJS.Signals | null;
  readonly isOutOfMemory: boolean;
}

export type TaskOutcome<Result> = { readonly result: Result } | { readonly crash: WorkerCrash };

export interface TaskOptions {
  /** Runs the task in a new process that gets no other task. */
  readonly isIsolated?: boolean;
  /** Sends SIGTERM to the worker, and waits for it however long its cleanup takes. */
  readonly signal?: AbortSignal;
  /** Receives the worker's stdout and stderr during the task. */
  readonly onOutput?: (text: string) => void;
  /** Receives what the task passes to `sendNote`. */
  readonly onNote?: ((text: string) => void) | undefined;
}

/** Starts a worker whenever none is idle: the caller limits how many tasks run at once. */
export class WorkerPool<Task, Result> implements AsyncDisposable {
  readonly #script: string;
  readonly #workers = new Set<Worker<Task, Result>>();

  /** `script` is the path of a module that calls `serveTasks`. */
  constructor(script: string) {
    this.#script = script;
  }

  /** Rejects with the task's error if it throws. */
  run(task: Task, options: TaskOptions = {}): Promise<TaskOutcome<Result>> {
    const idle = options.isIsolated ? undefined : [...this.#workers].find((worker) => worker.isIdle);
    return (idle ?? this.#start()).run(task, options);
  }

  /** Stops running tasks with SIGTERM, and resolves when all workers have exited. */
  async [Symbol.asyncDispose](): Promise<void> {
    for (const worker of this.#workers) worker.stop();
    await Promise.all([...this.#workers].map(({ exited }) => exited));
  }

  #start(): Worker<Task, Result> {
    const worker = new Worker<Task, Result>(this.#script);
    this.#workers.add(worker);
    void worker.exited.then(() => this.#workers.delete(worker));
    return worker;
  }
}

class Worker<Task, Result> {
  /** Resolves after all output has arrived. */
  readonly exited: Promise<WorkerCrash>;
  readonly #child: ChildProcess;
  readonly #ready: Promise<unknown>;
  #current: (TaskOptions & { readonly onReply: (reply: Reply<Result>) => void }) | undefined;
  #onExit: (crash: WorkerCrash) => void = () => {};
  #output = '';

  constructor(script: string) {
    this.#child = fork(script, [], {
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      serialization: 'advanced',
      // Heap limits apply to workers too; flags such as --inspect must not.
      execArgv: [...process.execArgv.filter((flag) => /^--max[-_].*=/.test(flag)), ...loaderFlags()],
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding('utf8').on('data', (text: string) => this.#onOutput(text));
    this.#ready = new Promise((resolve) => {
      this.#child.on('message', (message: FromWorker<Result> | null) => {
        if (message?.worker === 'ready') resolve(message);
        else if (message?.worker === 'note') this.#current?.onNote?.(message.text);
        else if (message?.worker !== undefined) this.#current?.onReply(message);
      });
    });
    // 'close' is also emitted if the process fails to start.
    this.#child.on('error', ({ message }) => this.#onOutput(`${message}\n`));
    this.exited = new Promise((resolve) => {
      this.#child.once('close', (code, signal) =>
        resolve({
          exit: signal === null ? `exit code ${code}` : `signal ${signal}`,
          signal,
          isOutOfMemory: /out of memory|Allocation failed/iu.test(this.#output),
        }),
      );
    });
    void this.exited.then((crash) => this.#onExit(crash));
  }

  get isIdle(): boolean {
    return this.#current === undefined && this.#child.connected && !this.#child.killed;
  }

  async run(task: Task, options: TaskOptions): Promise<TaskOutcome<Result>> {
    const { isIsolated = false, signal } = options;
    const reply = new Promise<Reply<Result>>((onReply) => {
      this.#current = { ...options, onReply };
    });
    this.#output = '';
    // Racing with `exited` itself would keep every result of a long-lived worker in memory.
    const crash = new Promise<WorkerCrash>((resolve) => {
      this.#onExit = resolve;
    });
    const stop = () => this.stop();
    signal?.addEventListener('abort', stop);
    if (signal?.aborted) stop();
    // Messages sent before the worker is ready may be lost. A failed send shows up as an exit.
    void this.#ready.then(() =>
      this.#child.send({ task, isLast: isIsolated } satisfies ToWorker<Task>, () => {}),
    );
    try {
      const outcome = await Promise.race([reply, crash]);
      if (!('worker' in outcome)) return { crash: outcome };
      if (outcome.worker === 'done' && !outcome.isLast) {
        await drainOutput();
        // The task has finished its cleanup, and a worker that was told to stop gets no other one.
        if (this.#child.killed) this.#child.kill('SIGKILL');
      } else await this.exited;
      if (outcome.worker === 'done') return { result: outcome.result };
      const { stack, errno } = outcome;
      throw Object.assign(new Error(stack.split('\n')[0]), errno, { stack });
    } finally {
      signal?.removeEventListener('abort', stop);
      this.#current = undefined;
    }
  }

  stop(): void {
    // A second signal would cut the cleanup short.
    if (!this.#child.killed) this.#child.kill('SIGTERM');
  }

  #onOutput(text: string): void {
    this.#output = (this.#output + text).slice(-MAX_KEPT_OUTPUT);
    this.#current?.onOutput?.(text);
  }
}

/** A worker flushes its output before it replies, so one full turn of the event loop reads the rest from the pipes. */
async function drainOutput(): Promise<void> {
  await setImmediate();
  await setImmediate();
}
