// Measures the offset of a node's clock from the controller's, preferably by asking the process under test.

import type { Node } from '../../core/environment.ts';
import { nanosPerMs, withTimeout } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import { requireCapability } from '../require-capability.ts';

export interface ClockReading {
  readonly offsetMs: number;
  /** Duration of the reading, which is its uncertainty. */
  readonly roundTripMs: number;
  /** Whether the reading came from the process under test or from another process on the node. */
  readonly by: 'program' | 'node';
  /** When the reading was taken, in nanoseconds on the run's clock. */
  readonly at: number;
}

const TIMEOUT_MS = 2_000;

/**
 * Asks the process under test if it is running and can report the time, and otherwise starts a new process on the node.
 * Throws if neither responds, as on a frozen or powered-off machine.
 */
export async function readClock(
  context: FaultContext,
  node: Node,
  signal: AbortSignal,
): Promise<ClockReading> {
  const outOfReach = context.nodeStates.outOfReach(node.name);
  if (outOfReach !== undefined) throw new Error(outOfReach);
  return (await readFromProcess(context, node, signal)) ?? readFromNode(context, node, signal);
}

async function readFromProcess(
  { hostClockMs, nodeStates, system, timer }: FaultContext,
  node: Node,
  signal: AbortSignal,
): Promise<ClockReading | undefined> {
  if (nodeStates.state(node.name) !== 'running') return undefined;
  const ask = async (timeoutSignal: AbortSignal) => {
    const startedAt = timer.now();
    const startWallMs = hostClockMs();
    const nodeWallMs = await system.wallClockMs?.(node, timeoutSignal);
    const roundTripMs = (timer.now() - startedAt) / nanosPerMs;
    const offsetMs = (nodeWallMs ?? Number.NaN) - (startWallMs + roundTripMs / 2);
    return { offsetMs, roundTripMs, by: 'program' as const, at: startedAt + (roundTripMs / 2) * nanosPerMs };
  };
  const reading = await withTimeout(timer, TIMEOUT_MS, ask, signal).catch(() => undefined);
  return reading !== undefined && Number.isFinite(reading.offsetMs) ? reading : undefined;
}

/**
 * `clock.offsetMs()` already compensates for its round trip, which remains the reading's
 * uncertainty.
 */
async function readFromNode({ timer }: FaultContext, node: Node, signal: AbortSignal): Promise<ClockReading> {
  const clock = requireCapability(node, 'clock');
  const startedAt = timer.now();
  const read = async () => ({ offsetMs: await clock.offsetMs() });
  const answer = await withTimeout(timer, 2 * TIMEOUT_MS, read, signal);
  if (answer === undefined) throw new Error('its clock could not be read in time');
  const at = timer.now();
  return { ...answer, roundTripMs: (at - startedAt) / nanosPerMs, by: 'node', at: (startedAt + at) / 2 };
}
