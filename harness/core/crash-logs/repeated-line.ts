// The line that a log repeats most often. A node that cannot join its cluster usually logs the reason on every retry.

export interface RepeatedLine {
  /** Its last occurrence. */
  readonly line: string;
  readonly count: number;
}

const minCount = 3;

/** Timestamps, counters, ports and hexadecimal IDs, which differ between occurrences of one message. */
const variableParts = /\b[\da-f]{8,}\b|\d+/gi;
const stackFrame = /^\s+(?:at |File "|\/|\.\.\.)/;

/** Undefined if no line occurs at least three times. Of equally frequent lines, the one that occurs first wins. */
export function mostRepeatedLine(log: string): RepeatedLine | undefined {
  const byMessage = new Map<string, RepeatedLine>();
  for (const line of log.split(/\r?\n/)) {
    if (!/\p{L}/u.test(line) || stackFrame.test(line)) continue;
    const message = line.replaceAll(variableParts, '0');
    byMessage.set(message, { line: line.trim(), count: (byMessage.get(message)?.count ?? 0) + 1 });
  }
  const [first] = [...byMessage.values()].sort((a, b) => b.count - a.count);
  return first !== undefined && first.count >= minCount ? first : undefined;
}
