// One node's timers, on a clock that advances a millisecond at a time.

interface Timer {
  leftMs: number;
  readonly periodMs?: number;
  readonly callback: () => void;
}

export class Timers {
  readonly #pending = new Set<Timer>();

  setTimeout(callback: () => void, ms: number): Timer {
    return this.#add({ callback, leftMs: ms });
  }

  setInterval(callback: () => void, ms: number): Timer {
    return this.#add({ callback, leftMs: ms, periodMs: ms });
  }

  clearTimeout(timer: Timer): void {
    this.#pending.delete(timer);
  }

  clearInterval(timer: Timer): void {
    this.#pending.delete(timer);
  }

  tick(): void {
    for (const timer of this.#pending) {
      if (--timer.leftMs > 0) continue;
      if (timer.periodMs === undefined) this.#pending.delete(timer);
      else timer.leftMs = timer.periodMs;
      timer.callback();
    }
  }

  #add(timer: Timer): Timer {
    this.#pending.add(timer);
    return timer;
  }
}
