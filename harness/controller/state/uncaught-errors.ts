// Handles uncaught errors during a run. User code and client libraries throw them from timers and event handlers, which
// would normally crash the process. Here they become notes on the run. An error in Faultline's own code ends the run
// gracefully.

import { relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { clientCode } from '../../core/client-code.ts';
import { isInPackage, placesOf, type SourceLine } from '../../core/error-place.ts';
import { errorText } from '../../core/error-text.ts';
import { isFailedAssertion } from '../../core/failed-assertion.ts';

/** The time limit for healing, checking and reporting after an error in Faultline's own code. */
const cleanUpMs = 60_000;
const shownPlaces = 10;

const root = resolve(fileURLToPath(new URL('../../..', import.meta.url)));
const ownDirectories = ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker'];

type Listener = (error: unknown) => void;
const events = ['uncaughtException', 'unhandledRejection'] as const;
type Event = (typeof events)[number];

/**
 * Runs `work` without letting uncaught errors crash the process. After an error in Faultline's own code, `bug` is aborted
 * and the work gets some time to clean up; then this rejects with that error. `abandon` immediately tears down whatever is
 * left.
 */
export async function survivingErrors<T>(
  { hasUserCode, abandon }: { readonly hasUserCode: boolean; readonly abandon: () => void },
  work: (uncaught: UncaughtErrors) => Promise<T>,
): Promise<T> {
  using uncaught = new UncaughtErrors(hasUserCode);
  const { bug } = uncaught;
  let timer: NodeJS.Timeout | undefined;
  const stuck = new Promise<never>((_, reject) => {
    bug.addEventListener('abort', () => {
      timer = setTimeout(() => {
        abandon();
        reject(bug.reason as Error);
      }, cleanUpMs);
    });
  });
  try {
    const result = await Promise.race([work(uncaught), stuck]);
    bug.throwIfAborted();
    return result;
  } finally {
    clearTimeout(timer);
  }
}

/** Replaces the process's error handlers until it is disposed of. If several instances exist, each receives every error. */
export class UncaughtErrors implements Disposable {
  /** Called for each new kind of error in user code. */
  onNote: (note: string) => void = () => {};
  /** Also called if that error is a failed assertion in the user's own files. */
  onFailedAssertion: (note: string) => void = () => {};
  readonly #counts = new Map<string, { readonly text: string; count: number }>();
  readonly #bug = new AbortController();
  /** Whether user code takes part in the run. */
  readonly #hasUserCode: boolean;
  readonly #ours = events.map((event) => [event, (error: unknown) => this.add(error, event)] as const);
  readonly #replaced: readonly (readonly [Event, Listener])[];

  constructor(hasUserCode: boolean) {
    this.#hasUserCode = hasUserCode;
    this.#replaced = events.flatMap((event) =>
      (process.rawListeners(event as string) as Listener[])
        .filter((listener) => !handlers.has(listener))
        .map((listener) => [event, listener] as const),
    );
    for (const [event, listener] of this.#replaced) process.off(event, listener);
    for (const [event, handler] of this.#ours) {
      handlers.add(handler);
      process.on(event, handler);
    }
  }

  /** Aborts with the first error in Faultline's own code. */
  get bug(): AbortSignal {
    return this.#bug.signal;
  }

  /** A line for each place in user code that threw, with the count. */
  notes(): readonly string[] {
    const kinds = [...this.#counts.values()];
    const more = kinds.length - shownPlaces;
    const shown = kinds.slice(0, shownPlaces);
    return [
      ...shown.map(({ text, count }) => (count === 1 ? text : `${text} (${count} times)`)),
      ...(more > 0 ? [`errors in client code at ${more} more locations`] : []),
    ];
  }

  add(error: unknown, event: Event = 'uncaughtException'): void {
    const places = placesOf(error);
    const origin = clientCode.getStore();
    // Within a client call, an error from the bundle is an abort reason that the client did not handle.
    const directories = origin === undefined ? [...ownDirectories, 'bundle'] : ownDirectories;
    // Its stack shows who aborted the signal, not who failed to handle that.
    const isAbortReason = this.#hasUserCode && error instanceof Error && error.name === 'AbortError';
    if (!isAbortReason && isHarnessError(places, directories, this.#hasUserCode || origin !== undefined))
      return this.#bug.abort(error);
    const message = errorText(error);
    const where = whereInClientCode(
      places.filter((place) => !isAbortReason || !isIn([...ownDirectories, 'bundle'], place)),
      origin,
    );
    // Numbers in messages may differ each time.
    const key = places.length > 0 ? where : `${where} ${message.replace(/\d+/g, '')}`;
    const known = this.#counts.get(key);
    if (known !== undefined) {
      known.count++;
      return;
    }
    const text = `uncaught error in client code${where}: ${message.split('\n')[0]}${awaitHint(event, origin)}`;
    this.#counts.set(key, { text, count: 1 });
    if (this.#counts.size <= shownPlaces) this.onNote(text);
    if (isFailedAssertion(error) && !places.every(isInPackage)) this.onFailedAssertion(text);
  }

  [Symbol.dispose](): void {
    for (const [event, handler] of this.#ours) process.off(event, handler);
    for (const [event, listener] of this.#replaced) process.on(event, listener);
  }
}

const handlers = new WeakSet<Listener>();

/** A write that does not await its request is recorded as acknowledged too early, which can look like a violation. */
function awaitHint(event: Event, origin: string | undefined): string {
  const call = /^(?:write|cas)\b/.exec(origin ?? '')?.[0];
  return event === 'unhandledRejection' && call !== undefined ? ` (is an \`await\` missing in ${call}?)` : '';
}

/** Skips stack frames in third-party packages, and attributes the error to their caller. */
function isHarnessError(
  places: readonly SourceLine[],
  directories: readonly string[],
  hasUserCode: boolean,
): boolean {
  const caller = places.find((place) => isIn(directories, place) || !isInPackage(place));
  return caller === undefined ? !hasUserCode : isIn(directories, caller);
}

/** The line in user code that threw; otherwise the line in a package, with the function that started the work. */
function whereInClientCode(places: readonly SourceLine[], origin: string | undefined): string {
  const own = places.find((place) => !isInPackage(place));
  const thrown = own ?? places[0];
  const path = relative(process.cwd(), thrown?.file ?? '');
  const line = thrown && `, ${path.startsWith('..') ? thrown.file : path}:${thrown.line}`;
  return `${line ?? ''}${own !== undefined || origin === undefined ? '' : `, started by ${origin}`}`;
}

function isIn(directories: readonly string[], { file }: SourceLine): boolean {
  const [directory = '', ...rest] = relative(root, file).split(sep);
  return rest.length > 0 && directories.includes(directory) && !rest.includes('testdata');
}
