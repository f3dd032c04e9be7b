// The packet of a probe: the nonce of the probe, the number of the token, and the time when it was sent. Helpers of one engine share the
// monotonic clock of the kernel, so the receiver knows the latency.

interface Token {
  readonly nonce: string;
  readonly number: number;
  /** Milliseconds of the kernel's monotonic clock. */
  readonly sentAtMs: number;
}

export function tokenText({ nonce, number, sentAtMs }: Token, bytes: number): string {
  return `${nonce} ${number} ${sentAtMs} `.padEnd(bytes, '.');
}

/** Undefined for other packets. */
export function readToken(text: string): Token | undefined {
  const found = /^([a-z0-9]+) (\d+) (\d+(?:\.\d+)?) /.exec(text);
  if (found?.[1] === undefined) return undefined;
  return { nonce: found[1], number: Number(found[2]), sentAtMs: Number(found[3]) };
}

export function monotonicMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
