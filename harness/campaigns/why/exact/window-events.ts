// Collects what the nodes did in a short period: messages and disk calls from the simulator's trace, and log lines.

import { plural } from '../../../../checkers/plural.ts';
import { historyBegan } from '../../../../reports/model/logs/node-logs.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { readLogs } from '../../../check/read-watched-nodes.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import type { NodeEvent, PointOfNoReturn } from '../../../run-directory/point-of-no-return.ts';
import { simulatedEpochMs } from '../../../simulator/simulated-clock.ts';
import { messagesIn } from '../../simulation/messages.ts';
import { savedCalls } from '../../simulation/saved-calls.ts';

const maxEventsPerKind = 60;
const maxText = 300;
/** A log line without a timestamp is noticed up to this late. */
const logDelayMs = 100;

/** The trace does not say which file a call uses, so `write` is left out: it also serves sockets and logs. */
const diskCall =
  /^([\d.]+) (\S+)\/\d+\.\d+ (f(?:data)?sync|sync(?:fs|_file_range)?|msync|pwrite\w*|f?truncate|fallocate|rename\w*|unlink\w*)$/;

interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Keeps the last events of each kind. Messages and disk calls need a saved trace. */
export async function windowEvents(
  directory: string,
  run: TestRun,
  { fromMs, toMs }: Period,
): Promise<Pick<PointOfNoReturn, 'events' | 'omittedEvents'>> {
  const leaders = run.watched?.leaders ?? [];
  const beganMs = (historyBegan(run, leaders)?.ms ?? Number.NaN) - simulatedEpochMs;
  const kept: Record<NodeEvent['kind'], NodeEvent[]> = { message: [], disk: [], log: [] };
  let omittedEvents = 0;
  const offer = (event: NodeEvent): void => {
    if (!(event.atMs >= fromMs && event.atMs <= toMs + (event.kind === 'log' ? logDelayMs : 0))) return;
    if (kept[event.kind].push({ ...event, text: shortened(event.text, maxText) }) <= maxEventsPerKind) return;
    kept[event.kind].shift();
    omittedEvents++;
  };
  for await (const { at, from, to, bytes, text } of messagesIn(
    savedCalls(directory),
    run.plan.nodes,
    beganMs,
  ))
    offer({
      atMs: at / nanosPerMs,
      kind: 'message',
      node: `${from} → ${to}`,
      text: text ?? plural(bytes, 'byte'),
    });
  for await (const line of savedCalls(directory)) {
    const [, ms, node = '', call = ''] = diskCall.exec(line) ?? [];
    if (ms !== undefined) offer({ atMs: Number(ms) - beganMs, kind: 'disk', node, text: call });
  }
  const logs = await readLogs(run, leaders, directory, [
    { from: fromMs * nanosPerMs, to: (toMs + logDelayMs) * nanosPerMs },
  ]);
  const lines = logs.flatMap(({ node, lines }) =>
    lines.map(({ time, text }) => ({ atMs: time / nanosPerMs, kind: 'log' as const, node, text })),
  );
  for (const line of lines.sort((a, b) => a.atMs - b.atMs)) offer(line);
  for (const { leftOut } of logs) omittedEvents += leftOut;
  return { events: Object.values(kept).flat(), omittedEvents };
}
