// Times some resets and partitions so that they strike between a request and its reply. The sender then cannot know that the
// request was served, and a retry may apply it twice.

import type { Link } from '../../core/environment.ts';
import { linkName } from '../../core/links.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { type FaultContext, strikesAtOnce } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';
import type { Moment } from '../triggers/moment.ts';

const timedShare = 1 / 2;
/** No other fault can begin or end during the wait. */
const maxWaitMs = 200;

/** The caller must break the links at once. Resolves to the evidence of the wait. */
export async function sometimesAwaitReply(
  context: FaultContext,
  links: readonly Link[],
  random: Random,
  signal: AbortSignal,
): Promise<Details> {
  const { triggers, timer } = context;
  const awaited = { when: 'before', event: 'message', nodes: links.map(({ from }) => from) } as const;
  if (strikesAtOnce(context) || triggers.whyImpossible(awaited) !== undefined || random.next() >= timedShare)
    return {};
  const startedAt = timer.now();
  const isWanted = ({ node, to, exact }: Moment): boolean =>
    exact?.isResponse === true && links.some((link) => link.from === node && link.to === to);
  const { node: from, to } = (await triggers.wait(awaited, { timeoutMs: maxWaitMs, signal, isWanted })) ?? {};
  return {
    waitedMs: elapsedMs(timer, startedAt),
    ...(from && to && { replyInFlight: linkName({ from, to }) }),
  };
}
