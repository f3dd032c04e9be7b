// What a system can still promise about single objects if they are not linearizable.

/** In the order in which they are checked. Together they are causal consistency (Brzeziński, Sobaniec and Wawrzyniak, 2004). */
export const sessionGuarantees = [
  'monotonic-reads',
  'read-your-writes',
  'monotonic-writes',
  'writes-follow-reads',
] as const;

export type SessionGuarantee = (typeof sessionGuarantees)[number];

/** Strongest first. */
export const guarantees = ['sequential', 'causal', ...sessionGuarantees] as const;

export type Guarantee = (typeof guarantees)[number];

export const guaranteeNames: Readonly<Record<Guarantee, string>> = {
  sequential: 'sequential consistency',
  causal: 'causal consistency',
  'monotonic-reads': 'monotonic reads',
  'read-your-writes': 'read your writes',
  'monotonic-writes': 'monotonic writes',
  'writes-follow-reads': 'writes follow reads',
};

export const guaranteeMeanings: Readonly<Record<Guarantee, string>> = {
  sequential: 'All operations fit into one order that keeps the order of each client.',
  causal: 'What a client has seen, and what that depends on, stays visible to it.',
  'monotonic-reads': 'A client never reads an older state than before.',
  'read-your-writes': 'A client reads its own writes, or newer ones.',
  'monotonic-writes': 'A client that sees a write also sees the earlier writes of its writer.',
  'writes-follow-reads': 'A client that sees a write also sees what its writer had read before.',
};

/** What a checker can require in place of linearizability. */
export const requiredGuarantees = [...guarantees, 'eventual'] as const;

export type RequiredGuarantee = (typeof requiredGuarantees)[number];

export interface GuaranteeVerdict {
  readonly verdict: 'holds' | 'broken' | 'unknown';
  /** Why it is unknown, as a clause that fits after "because". */
  readonly reason?: string;
}

export type GuaranteeVerdicts = Readonly<Record<Guarantee, GuaranteeVerdict>>;
