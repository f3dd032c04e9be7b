// Runs that were started on idle cores before the search asked for them. Those that it never asks for leave no trace.

interface Started<Result> {
  readonly key: string;
  readonly result: Promise<Result>;
  readonly canceler: AbortController;
  readonly remove: () => Promise<void>;
}

export class RunsAhead<Result> {
  readonly #started: Started<Result>[] = [];

  /** `remove` deletes the files of the run. */
  start(key: string, run: (cancel: AbortSignal) => Promise<Result>, remove: () => Promise<void>): void {
    const canceler = new AbortController();
    const result = run(canceler.signal);
    // An error matters only if the run is taken.
    result.catch(() => {});
    this.#started.push({ key, result, canceler, remove });
  }

  /** The oldest run, if it has this key. Otherwise the search has taken another turn, and all are discarded. */
  async take(key: string): Promise<Result | undefined> {
    if (this.#started[0]?.key === key) return this.#started.shift()?.result;
    await this.discard();
    return undefined;
  }

  async discard(): Promise<void> {
    await Promise.all(
      this.#started.splice(0).map(async ({ result, canceler, remove }) => {
        canceler.abort();
        await Promise.allSettled([result]);
        await remove();
      }),
    );
  }
}
