// Decides when a campaign's time is up. It takes longer only to finish its opening, or if it would otherwise be unknown, so that its verdict
// does not depend on the machine's speed. Pure.

import { durationText } from '../../../checkers/time-text.ts';

/** Without a budget, a gate's campaign may take this many times its time limit, or its opening if that took longer. */
const maxFactor = 3;
/** Most trials that are running when the time is up end within this. */
const graceMs = 5_000;

export interface CampaignLimits {
  /** May be infinite, like the budget. */
  readonly timeLimitMs: number;
  /** What a gate's budget leaves for the campaign. */
  readonly budgetMs: number;
  /** How long it took to measure the store. */
  readonly measuringMs: number;
  readonly isInGate: boolean;
  /** The user has not set the time limit. */
  readonly finishesOpening: boolean;
}

export interface Standing {
  /** Since the start of the campaign. */
  readonly elapsedMs: number;
  /** The campaign, or its gate, would be unknown if it ended now. */
  readonly isUnknown: boolean;
  /** How many trials must reach a verdict, and how many have. */
  readonly required: number;
  readonly decided: number;
}

export class CampaignClock {
  readonly limitMs: number;
  readonly #limits: CampaignLimits;
  #stopAtMs: number | undefined;
  /** How long the opening has been allowed to take. */
  #openingMs = 0;

  constructor(limits: CampaignLimits) {
    this.#limits = limits;
    this.limitMs = Math.min(limits.timeLimitMs, limits.budgetMs);
  }

  /** Whether a trial of the opening that starts now may outlast the time limit. A budget still ends the opening. */
  finishesOpening(elapsedMs: number): boolean {
    const { finishesOpening, timeLimitMs, budgetMs } = this.#limits;
    const goesOn = finishesOpening && Math.max(elapsedMs, timeLimitMs) < budgetMs;
    if (goesOn) this.#openingMs = elapsedMs;
    return goesOn;
  }

  /** When the time is up: why another trial starts nevertheless. Undefined if none does. */
  whyLonger({ elapsedMs, isUnknown, required, decided }: Standing): string | undefined {
    const { timeLimitMs, budgetMs, measuringMs, isInGate } = this.#limits;
    const lacksTrials = decided < required;
    const gateMs = Number.isFinite(budgetMs) ? budgetMs : maxFactor * Math.max(timeLimitMs, this.#openingMs);
    const extendedMs = Math.max(measuringMs + timeLimitMs, isInGate && lacksTrials ? gateMs : 0);
    const leftMs = Math.min(budgetMs, extendedMs) - elapsedMs;
    if (!isUnknown || leftMs <= 0) return undefined;
    const atMost = `at most ${wholeSeconds(leftMs)}`;
    if (!lacksTrials) return `the campaign has no verdict yet, so it goes on for ${atMost}`;
    const neededMs = decided === 0 ? Infinity : (elapsedMs / decided) * (required - decided);
    const estimate = neededMs < leftMs ? `about ${wholeSeconds(neededMs)}, and ` : '';
    return `${decided} of ${required} trials have reached a verdict, so the campaign goes on for ${estimate}${atMost}`;
  }

  /** Whether the trials that still run must be stopped. Ask regularly. */
  mustStop({ elapsedMs, isUnknown }: Standing): boolean {
    if (elapsedMs < this.limitMs || isUnknown) return false;
    this.#stopAtMs ??= elapsedMs + graceMs;
    return elapsedMs >= this.#stopAtMs;
  }
}

function wholeSeconds(ms: number): string {
  return durationText(Math.ceil(ms / 1_000) * 1e9);
}
