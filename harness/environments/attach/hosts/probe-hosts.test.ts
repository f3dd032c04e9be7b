import { expect, test } from 'vitest';
import type { Expectation } from '../../../network/links/link-evidence.ts';
import { checkHostProbe, type HostProbe } from './probe-hosts.ts';

const seen = (outcome: HostProbe['greeting']['outcome'], hit = 0, arrived = 0): HostProbe => ({
  greeting: { outcome, ms: 7 },
  hit,
  arrived,
});

test.each<[Expectation['kind'], HostProbe, HostProbe]>([
  // Silence may come from the other direction, so the packets of the rule decide.
  ['drop', seen('silent', 3), seen('silent')],
  ['drop', seen('silent', 3), seen('answered', 3)],
  ['reset', seen('ended', 1), seen('answered', 1)],
  ['loss', seen('answered', 1), seen('answered')],
  ['pass', seen('silent', 0, 2), seen('silent')],
  ['pass both ways', seen('answered'), seen('silent', 0, 2)],
])('%s is confirmed by what was seen, and not without it', (kind, confirming, other) => {
  expect(checkHostProbe({ kind } as Expectation, confirming).isExpected).toBe(true);
  expect(checkHostProbe({ kind } as Expectation, other).isExpected).toBe(false);
});
