// Converts the engine's times to the controller's clock. A result may be early by the latency of a request, but is never late.

/** The fastest that NTP slews a clock. */
const maxDrift = 500e-6;

export class EngineClock {
  #best = { askedAt: -Infinity, engineTime: 0 };
  #latest = 0;

  /** The engine read `engineTime` in answer to a request that the controller sent at `askedAt`. */
  addSample(askedAt: number, engineTime: number): void {
    if (askedAt > this.#earliest(engineTime)) this.#best = { askedAt, engineTime };
  }

  /** Times must be converted in order. The results never decrease. */
  convert(engineTime: number): number {
    this.#latest = Math.max(this.#latest, Math.floor(this.#earliest(engineTime)));
    return this.#latest;
  }

  #earliest(engineTime: number): number {
    const elapsed = engineTime - this.#best.engineTime;
    return this.#best.askedAt + elapsed - maxDrift * Math.abs(elapsed);
  }
}
