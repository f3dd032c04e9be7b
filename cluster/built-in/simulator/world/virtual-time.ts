// Virtual time, in whole microseconds since the start of the simulation. Events are on one heap, ordered by their time
// and then by when they were scheduled. The promises of an event settle before the next event runs (see event-loop.ts).

import { pump } from './event-loop.ts';

export interface Cancel {
  /** Prevents the event from running. Has no effect afterwards. */
  cancel(): void;
}

export class StuckError extends Error {
  override name = 'StuckError';
}

/** More events in one simulated second than any correct process causes, for example an endless exchange of messages. */
export class StormError extends Error {
  override name = 'StormError';
}

export class OvertimeError extends Error {
  override name = 'OvertimeError';
}

class Event implements Cancel {
  readonly timeUs: number;
  readonly sequence: number;
  readonly run: () => void;
  /** The event's position in the heap; -1 once it is removed. */
  heapIndex = 0;
  readonly #remove: (event: Event) => void;

  constructor(timeUs: number, sequence: number, run: () => void, remove: (event: Event) => void) {
    this.timeUs = timeUs;
    this.sequence = sequence;
    this.run = run;
    this.#remove = remove;
  }

  cancel(): void {
    this.#remove(this);
  }
}

export interface RunOptions {
  /** What the caller waits for, for the text of errors. */
  readonly waitingFor?: string;
  /** In microseconds since the start of the simulation. Running beyond this throws an OvertimeError. */
  readonly limitUs?: number;
}

const secondUs = 1_000_000;

export class VirtualTime {
  #nowUs = 0;
  #events = 0;
  #storm: StormError | undefined;
  #sequence = 0;
  readonly #heap: Event[] = [];
  #secondEndsUs = secondUs;
  #eventsAtSecond = 0;
  #isRunning = false;
  #settled: (() => void) | undefined;
  readonly #maxEventsPerSecond: number;

  /** With more events in one simulated second, a StormError ends the run. */
  constructor(maxEventsPerSecond = 500_000) {
    this.#maxEventsPerSecond = maxEventsPerSecond;
  }

  get nowUs(): number {
    return this.#nowUs;
  }

  /** Set if too many events ended the run. */
  get storm(): StormError | undefined {
    return this.#storm;
  }

  /** Number of events that have run. */
  get events(): number {
    return this.#events;
  }

  /** Takes a time in microseconds. If it has passed, the action runs now, after all events that are already due. */
  at(timeUs: number, run: () => void): Cancel {
    const due = timeUs > this.#nowUs ? Math.ceil(timeUs) : this.#nowUs;
    if (!Number.isSafeInteger(due)) throw new RangeError(`cannot schedule an event at ${timeUs}`);
    const event = new Event(due, this.#sequence++, run, this.#remove);
    this.#siftUp(event, this.#heap.push(event) - 1);
    return event;
  }

  after(delayUs: number, action: () => void): Cancel {
    return this.at(this.#nowUs + delayUs, action);
  }

  /** Calls `action` once when the promises of the current event have settled. Each event can have only one. */
  whenSettled(action: () => void): void {
    this.#settled = action;
  }

  /**
   * Runs events until `until` returns true, which is checked after each of them. Rejects with the error of an event,
   * with a StuckError if there are no more events, or with a StormError or an OvertimeError.
   */
  async run(until: () => boolean, options: RunOptions = {}): Promise<void> {
    if (this.#isRunning) throw new Error('virtual time is already running');
    this.#isRunning = true;
    const { waitingFor = 'the end of the run', limitUs = Number.POSITIVE_INFINITY } = options;
    try {
      await pump(() => {
        const settled = this.#settled;
        if (settled !== undefined) {
          this.#settled = undefined;
          settled();
        }
        if (until()) return false;
        this.#runNext(waitingFor, limitUs);
        return true;
      });
    } finally {
      this.#isRunning = false;
    }
  }

  /** Runs events until the promise has settled, and returns its result. */
  async runFor<T>(work: Promise<T>, options: RunOptions = {}): Promise<T> {
    let isSettled = false;
    const settle = (): void => {
      isSettled = true;
    };
    work.then(settle, settle);
    await this.run(() => isSettled, options);
    return work;
  }

  /** Runs events for this long. */
  async pass(ms: number): Promise<void> {
    let isOver = false;
    this.after(ms * 1_000, () => {
      isOver = true;
    });
    await this.run(() => isOver);
  }

  #runNext(waitingFor: string, limitUs: number): void {
    const [event] = this.#heap;
    if (event === undefined) {
      throw new StuckError(`deadlock at ${this.#nowUs} us while waiting for ${waitingFor}`);
    }
    this.#remove(event);
    if (event.timeUs > limitUs) {
      throw new OvertimeError(`timed out after ${limitUs} us while waiting for ${waitingFor}`);
    }
    this.#nowUs = event.timeUs;
    this.#events += 1;
    if (event.timeUs >= this.#secondEndsUs) {
      this.#secondEndsUs = (Math.floor(event.timeUs / secondUs) + 1) * secondUs;
      this.#eventsAtSecond = this.#events;
    } else if (this.#events - this.#eventsAtSecond > this.#maxEventsPerSecond) {
      const second = this.#secondEndsUs / secondUs - 1;
      this.#storm = new StormError(`more than ${this.#maxEventsPerSecond} events in second ${second}`);
      throw this.#storm;
    }
    event.run();
  }

  /** Most timers are cancelled, so they are removed at once to keep the heap small. */
  readonly #remove = (event: Event): void => {
    const { heapIndex } = event;
    if (heapIndex < 0) return;
    event.heapIndex = -1;
    const last = this.#heap.pop();
    if (last === undefined || last === event) return;
    if (isBefore(last, event)) this.#siftUp(last, heapIndex);
    else this.#siftDown(last, heapIndex);
  };

  /** Puts the event at this position or above it. */
  #siftUp(event: Event, from: number): void {
    const heap = this.#heap;
    let i = from;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = heap[parent] as Event;
      if (isBefore(above, event)) break;
      heap[i] = above;
      above.heapIndex = i;
      i = parent;
    }
    heap[i] = event;
    event.heapIndex = i;
  }

  /** Puts the event at this position or below it. */
  #siftDown(event: Event, from: number): void {
    const heap = this.#heap;
    const size = heap.length;
    let i = from;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      if (child + 1 < size && isBefore(heap[child + 1] as Event, heap[child] as Event)) child += 1;
      const below = heap[child] as Event;
      if (isBefore(event, below)) break;
      heap[i] = below;
      below.heapIndex = i;
      i = child;
    }
    heap[i] = event;
    event.heapIndex = i;
  }
}

function isBefore(a: Event, b: Event): boolean {
  return a.timeUs < b.timeUs || (a.timeUs === b.timeUs && a.sequence < b.sequence);
}
