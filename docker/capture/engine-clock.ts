// Converts the engine's times to the controller's clock. A result may be early by the latency of a request, but is never late.

/** The fastest that NTP slews a clock. */
const maxDrift = 500e-6;

export class EngineClock {
  #best = { askedAt: -Infinity, engineTime: 0 };
  #latest = 0;

  /** The engine read `engineTime` between these two times of the controller. */
  addSample(askedAt: number, engineTime: number, answeredAt: number): void {
    const estimate = this.#earliest(engineTime);
    // An estimate can be late only if the engine's clock runs faster than `maxDrift` allows, as that of a virtual machine may.
    if (estimate < askedAt || estimate > answeredAt) this.#best = { askedAt, engineTime };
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
