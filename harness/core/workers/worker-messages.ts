// The messages between a worker pool and its worker processes.

export interface ToWorker<Task> {
  readonly task: Task;
  /** The worker exits after this task. */
  readonly isLast: boolean;
}

/** The `worker` member distinguishes these from messages that user code may send. */
export type FromWorker<Result> =
  { readonly worker: 'ready' } | { readonly worker: 'note'; readonly text: string } | Reply<Result>;

export type Reply<Result> =
  | { readonly worker: 'done'; readonly result: Result; readonly isLast: boolean }
  | { readonly worker: 'threw'; readonly stack: string; readonly errno: SystemError };

/** What tells a failed system call, as on a full disk, from a bug. */
interface SystemError {
  readonly code?: string | undefined;
  readonly path?: string | undefined;
}
