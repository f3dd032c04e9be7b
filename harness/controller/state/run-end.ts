// Whether a run must end early, and for which reason.

export class RunEnd {
  /** Aborted by the user, or for any of the reasons below: operations end. */
  readonly signal: AbortSignal;
  readonly #user: AbortSignal;
  readonly #environment = new AbortController();
  readonly #crash = new AbortController();
  readonly #problem = new AbortController();
  /** The operations have reached their planned end. */
  #hasOperatedFully = false;

  /** `others` end the run too, as a violation does with --fail-fast. */
  constructor(user: AbortSignal, others: readonly AbortSignal[]) {
    this.#user = user;
    const own = [this.#environment, this.#crash, this.#problem].map(({ signal }) => signal);
    this.signal = AbortSignal.any([user, ...own, ...others]);
  }

  /** The environment has failed. The recorded part is checked. */
  forEnvironment(): void {
    this.#environment.abort();
  }

  /** After a problem that leaves the environment intact, so that everything is still collected and checked. */
  forProblem(): void {
    this.#problem.abort();
  }

  /** For a crash during the start, or with --stop-on-crash. */
  forCrash(): void {
    this.#crash.abort();
  }

  /** Call it when the operations are over. An interruption after that leaves the history complete. */
  afterOperations(): void {
    this.#hasOperatedFully = !this.signal.aborted;
  }

  get isForEnvironment(): boolean {
    return this.#environment.signal.aborted;
  }

  get isForCrash(): boolean {
    return this.#crash.signal.aborted;
  }

  /** Stopped by the user or by the loss of its environment: the cluster is not kept. */
  get isCutOff(): boolean {
    return this.#user.aborted || this.isForEnvironment;
  }

  /** Whether the run has ended before its history was complete, or for a reason that puts the history in doubt. */
  get isCutShort(): boolean {
    const isLateInterruption = this.#hasOperatedFully && this.#user.aborted && !this.isForEnvironment;
    return this.signal.aborted && !isLateInterruption;
  }
}
