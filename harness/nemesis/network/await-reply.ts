// Times some resets and partitions so that they strike between a request and its reply. The sender then cannot know that the
// request was served, and a retry may apply it twice.

import type { Link } from '../../core/environment.ts';
import { linkName } from '../../core/links.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';

const timedShare = 1 / 2;
/** No other fault can begin or end during the wait. */
const maxWaitMs = 200;

/** The caller must break the links at once. Resolves to the evidence of the wait. */
export async function sometimesAwaitReply(
  { environment: { net }, timer, storm }: Pick<FaultContext, 'environment' | 'timer' | 'storm'>,
  links: readonly Link[],
  random: Random,
): Promise<Details> {
  if (net.awaitReply === undefined || storm.conditions !== undefined || random.next() >= timedShare)
    return {};
  const startedAt = timer.now();
  const link = await net.awaitReply(links, maxWaitMs);
  return { waitedMs: elapsedMs(timer, startedAt), ...(link && { replyInFlight: linkName(link) }) };
}
