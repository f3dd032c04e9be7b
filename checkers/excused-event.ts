// Something that a run saw go wrong, and that is no violation because a correct system may do it.

export interface ExcusedEvent {
  /** The row of the table of excuses, such as `service-down`. */
  readonly excuse: string;
  /** Equal for the same event in any run, so it has no times, addresses or node names. */
  readonly signature: string;
  /** What happened the first time, as a clause that can stand alone. */
  readonly sentence: string;
  /** Why it is excused, as a clause that fits after "because". */
  readonly reason: string;
  readonly count: number;
}

export function eventKey({ excuse, signature }: ExcusedEvent): string {
  return `${excuse} ${signature}`;
}

/** Keeps the first of each distinct event, with the total count. */
export function distinctEvents<Event extends ExcusedEvent>(events: readonly Event[]): readonly Event[] {
  const byKey = new Map<string, Event>();
  for (const event of events) {
    const first = byKey.get(eventKey(event));
    byKey.set(eventKey(event), first === undefined ? event : { ...first, count: first.count + event.count });
  }
  return [...byKey.values()];
}
