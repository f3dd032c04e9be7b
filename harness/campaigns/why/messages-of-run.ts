// Describes the messages between nodes that are relevant to a simulated store's violation.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { safeLine, shortened } from '../../../reports/text/safe-text.ts';
import { momentText } from '../../../reports/text/time-text.ts';
import { simulatedEpochMs } from '../../environments/simulator/simulated-clock.ts';
import type { TestRun } from '../../run/finished-run.ts';
import { messagesDuring } from '../simulation/messages.ts';
import { savedCalls } from '../simulation/saved-calls.ts';

const maxLines = 12;
const maxText = 120;

/** One line per message. Empty unless the run has a saved trace. */
export async function savedMessages(
  directory: string,
  { plan, history, watched }: TestRun,
  { operations }: Counterexample,
): Promise<readonly string[]> {
  const [first] = watched?.leaders ?? [];
  if (first === undefined) return [];
  const beganMs = first.wallMs - simulatedEpochMs - first.time / 1e6;
  const end = history.time(history.length - 1);
  const open = operations.map(({ invokedAt, completedAt }) => ({
    from: history.time(invokedAt),
    to: completedAt === Infinity ? end : history.time(completedAt),
  }));
  const messages = await messagesDuring(savedCalls(directory), plan.nodes, beganMs, open);
  const lines = messages.map(({ at, from, to, bytes, text }) => {
    const content = text === undefined ? `${bytes} bytes` : shortened(safeLine(text), maxText);
    return `${momentText(at, 3)}: ${from} → ${to}, ${content}`;
  });
  return lines.length <= maxLines
    ? lines
    : [...lines.slice(0, maxLines), `and ${lines.length - maxLines} more messages`];
}
