// There are four kinds of failure. A failed operation is an Outcome, not an error. Bad input is a UsageError, and a broken
// environment is an EnvironmentError. Any other Error is a bug in Faultline.

/** Invalid input: one line with the flag, file or line, what was found and what was expected. Exit code 254. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** A bug in an adapter that shows once its functions are called. */
export class AdapterError extends UsageError {
  constructor(adapter: string, what: string) {
    super(`${adapter}: ${what}`);
  }
}

/** An environment failure: what was attempted, where, and the result. Exit code 3; the recorded history is still checked. */
export class EnvironmentError extends Error {
  override name = 'EnvironmentError';
  readonly node: string | undefined;
  /** The process's log lines around the error. */
  readonly log: readonly string[];
  constructor(
    message: string,
    options: { node?: string | undefined; log?: readonly string[]; cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.node = options.node;
    this.log = options.log ?? [];
  }
}

/** The environment cannot inject the fault into this process. */
export class ImpossibleFaultError extends EnvironmentError {
  override name = 'ImpossibleFaultError';
  readonly fault: string;
  constructor(fault: string, message: string, options: { node?: string } = {}) {
    super(message, options);
    this.fault = fault;
  }
}

/** A node's process ran, but exited or hung before it served. Either its command is wrong, or the store has a bug. */
export class FailedStartError extends EnvironmentError {
  override name = 'FailedStartError';
}

/** Used while an environment is starting. */
export function throwIfAborted(signal: AbortSignal): void {
  if (signal.aborted)
    throw new EnvironmentError('interrupted while setting up the environment', { cause: signal.reason });
}
