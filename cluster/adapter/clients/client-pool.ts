// The client processes of an adapter with `client`. Starting one costs more than hundreds of calls, so they are started before the
// first operation and reused where possible.

import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { Store, StoreCall, StoreNode } from '../adapter.ts';
import { ClientProcess, maxUnknownMs } from './client-process.ts';
import { untilAborted } from './fresh-signal.ts';
import { resolveShim } from './resolve-shim.ts';

/** The assumed startup time until one has been measured. */
const defaultStartupMs = 10_000;

/** A process whose call has timed out is kept this long, in case it answers after all and can take other calls. */
const maxLateMs = 15_000;
const maxIdleProcesses = 24;
/** While the cluster starts, a process that is refused is replaced only at this age, in case its connection is at fault. */
const maxRefusedMs = 3_000;

/** Calls without side effects. The protocol has no handshake, so only an answer shows that a process has started. */
const probes: readonly StoreCall[] = [
  { f: 'read', key: 'faultline-probe', value: undefined },
  { f: 'get', key: 'faultline-probe', value: undefined },
  { f: 'txn', key: '', value: [] },
];

/** Returns the adapter with functions that send each call to a client process. */
export function withClientProcess(store: Store, pool = new ClientPool(store)): Store<ClientProcess> {
  const functions = Object.entries(callNames(store)).map(([object, names]) => [
    object,
    Object.fromEntries(
      names.map((f) => [f, (program: ClientProcess, call: StoreCall) => program.ask({ object, ...call })]),
    ),
  ]);
  return Object.assign(Object.create(store) as Store<ClientProcess>, {
    connect: (node: StoreNode) => pool.take(node),
    disconnect: (program: ClientProcess) => pool.release(program),
    answeredBy: (program: ClientProcess) => program.answeredBy,
    objects: Object.fromEntries(functions),
  });
}

function callNames(store: Store): Readonly<Record<string, readonly string[]>> {
  const names = (store.objects ?? { register: ['read', 'write'] }) as Readonly<
    Record<string, readonly string[]>
  >;
  return store.delete === true ? { ...names, register: [...(names['register'] ?? []), 'delete'] } : names;
}

export class ClientPool {
  readonly #store: Store;
  /** Started ahead of the first operation, and not taken yet. */
  readonly #ready = new Set<ClientProcess>();
  /** Released after an unknown outcome or a timeout, each with the timer that stops it. */
  readonly #idle = new Map<ClientProcess, { readonly timer: NodeJS.Timeout; readonly wasLate: boolean }>();
  /** The measured time from the start of a process to its first answer. */
  #startupMs: number | undefined;
  #hasExitHandler = false;
  /** How many nodes the cluster's start is waiting for. */
  #startingNodes = 0;
  #hasStarted = false;
  /** Released while the cluster starts. */
  readonly #kept = new Set<ClientProcess>();
  /** By command. */
  readonly #executables = new Map<string, string>();

  constructor(store: Store) {
    this.#store = store;
  }

  take(node: StoreNode): ClientProcess {
    const argv = this.#store.client?.(node) ?? [];
    const wanted = JSON.stringify(argv);
    const program = [...this.#idle.keys(), ...this.#ready, ...this.#kept].find(
      (each) =>
        (this.#idle.get(each)?.wasLate === false ? each.isReusable : each.isFree) &&
        JSON.stringify(each.argv) === wanted,
    );
    if (program === undefined) return this.#spawn(argv);
    clearTimeout(this.#idle.get(program)?.timer);
    this.#idle.delete(program);
    this.#ready.delete(program);
    this.#kept.delete(program);
    return program;
  }

  /** Until the first operation, the tries of `awaitReady` share their processes. */
  async whileStarting(awaitReady: () => Promise<void>): Promise<void> {
    if (this.#hasStarted) return awaitReady();
    this.#startingNodes++;
    try {
      await awaitReady();
    } finally {
      if (--this.#startingNodes === 0) {
        for (const program of this.#kept) program.close();
        this.#kept.clear();
      }
    }
  }

  release(program: ClientProcess): void {
    this.#startupMs ??= program.firstAnswerMs;
    if (this.#startingNodes > 0 && program.isFree && program.servingMs < maxRefusedMs) {
      this.#kept.add(program);
      return this.#stopAllAtExit();
    }
    const wasLate = program.isLate && this.#idle.size < maxIdleProcesses;
    if (!program.isReusable && !wasLate) return program.close();
    const stop = (): void => this.#stopIdle(program);
    this.#idle.set(program, { timer: setTimeout(stop, wasLate ? maxLateMs : maxUnknownMs), wasLate });
    this.#stopAllAtExit();
  }

  /**
   * Starts one process for each entry of `nodes`, and waits until they can take calls. Never rejects: a process that fails here is
   * replaced, and its error appears in the history. Disposing of the result stops the processes that no client is using.
   */
  async start(
    nodes: readonly StoreNode[],
    object: string,
    time: RunTime,
    signal: AbortSignal,
  ): Promise<Disposable> {
    this.#hasStarted = true;
    const programs = nodes.map((node) => this.#spawn(this.#store.client?.(node) ?? []));
    for (const program of programs) this.#ready.add(program);
    this.#stopAllAtExit();
    const probe = probes.find(({ f }) => callNames(this.#store)[object]?.includes(f));
    if (probe === undefined) {
      if (this.#startupMs !== undefined) await time.sleep(this.#maxStartupMs, signal).catch(() => {});
    } else {
      const deadline = AbortSignal.any([signal, time.timeout(defaultStartupMs + this.#maxStartupMs)]);
      await Promise.allSettled(
        programs.map((program) => untilAborted(deadline, () => program.ask({ object, ...probe }))),
      );
      const measured = programs.flatMap(({ firstAnswerMs }) => firstAnswerMs ?? []);
      if (measured.length > 0) this.#startupMs = Math.max(...measured);
    }
    return {
      [Symbol.dispose]: () => {
        for (const program of programs) if (this.#ready.delete(program)) program.close();
        for (const program of this.#idle.keys()) this.#stopIdle(program);
      },
    };
  }

  #stopIdle(program: ClientProcess): void {
    clearTimeout(this.#idle.get(program)?.timer);
    this.#idle.delete(program);
    program.close();
  }

  /** A start takes longer while the test keeps the machine busy. */
  get #maxStartupMs(): number {
    return this.#startupMs === undefined ? defaultStartupMs : 2 * this.#startupMs;
  }

  #spawn(argv: readonly string[]): ClientProcess {
    const [command = ''] = argv;
    const executable = this.#executables.get(command) ?? resolveShim(command);
    this.#executables.set(command, executable);
    return new ClientProcess(argv, this.#maxStartupMs, executable);
  }

  #stopAllAtExit(): void {
    if (this.#hasExitHandler) return;
    this.#hasExitHandler = true;
    process.once('exit', () => {
      for (const program of [...this.#idle.keys(), ...this.#ready, ...this.#kept]) program.close();
    });
  }
}
