// The isolation levels, and which of them imply which.

export const levels = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'causal',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strong-session-snapshot-isolation',
  'strong-snapshot-isolation',
  'strong-session-serializable',
  'strict-serializable',
] as const;

export type Level = (typeof levels)[number];

export type LevelVerdict = 'holds' | 'broken' | 'unknown';

export type LevelDecision =
  | { readonly verdict: 'holds' }
  /** `findRows` returns transactions that violate the level on their own. Some may be unnecessary or repeated. */
  | { readonly verdict: 'broken'; readonly findRows: () => readonly number[] }
  /** `progress` is the fraction of the transactions that the search had put in order. */
  | { readonly verdict: 'unknown'; readonly progress: number };

/** The outcome of a search that was started again, or that of the earlier one if it got further. */
export function furtherOf(earlier: LevelDecision | undefined, later: LevelDecision): LevelDecision {
  const isBehind =
    earlier?.verdict === 'unknown' && later.verdict === 'unknown' && later.progress < earlier.progress;
  return isBehind ? earlier : later;
}

/**
 * The next weaker levels. Read atomic and causal consistency include session order, which serializability and
 * snapshot isolation alone do not guarantee.
 */
const directlyImplied: Readonly<Record<Level, readonly Level[]>> = {
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'read-atomic': ['read-committed'],
  causal: ['read-atomic'],
  'repeatable-read': ['read-committed'],
  'snapshot-isolation': ['read-committed'],
  serializable: ['repeatable-read', 'snapshot-isolation'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'causal'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  'strict-serializable': ['strong-session-serializable', 'strong-snapshot-isolation'],
};

/** The level itself and all weaker ones. */
export const impliedBy: Readonly<Record<Level, ReadonlySet<Level>>> = Object.fromEntries(
  levels.map((level) => [level, new Set(withWeaker(level))]),
) as unknown as Record<Level, ReadonlySet<Level>>;

function withWeaker(level: Level): Level[] {
  return [level, ...directlyImplied[level].flatMap(withWeaker)];
}

/** The verdicts known so far. A level that holds implies all weaker ones; a broken one breaks all stronger ones. */
export class LevelVerdicts {
  readonly #verdicts = new Map<Level, LevelVerdict>();

  get(level: Level): LevelVerdict {
    return this.#verdicts.get(level) ?? 'unknown';
  }

  isOpen(level: Level): boolean {
    return !this.#verdicts.has(level);
  }

  /** Ignores levels that have a verdict, and `unknown`. */
  set(level: Level, verdict: LevelVerdict): void {
    if (verdict === 'unknown') return;
    for (const each of levels) {
      const isAffected = verdict === 'holds' ? impliedBy[level].has(each) : impliedBy[each].has(level);
      if (isAffected && !this.#verdicts.has(each)) this.#verdicts.set(each, verdict);
    }
  }

  /** The levels that hold and are implied by no other one that holds. */
  get strongest(): readonly Level[] {
    const holding = levels.filter((level) => this.get(level) === 'holds');
    return holding.filter(
      (level) => !holding.some((other) => other !== level && impliedBy[other].has(level)),
    );
  }

  /** The broken levels that imply no other broken one. */
  get weakestBroken(): readonly Level[] {
    const broken = levels.filter((level) => this.get(level) === 'broken');
    return broken.filter((level) => !broken.some((other) => other !== level && impliedBy[level].has(other)));
  }
}
