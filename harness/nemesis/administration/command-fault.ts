// Administrative commands as faults. While other faults are active, the system may reject a command or time out, which is
// not a harness failure.

import { errorMessage } from '../../../checkers/error-message.ts';
import { beginningOf } from '../../../checkers/faults/fault-spans.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs, withTimeout } from '../../core/time/clock.ts';
import { sequence } from '../../generator/sources.ts';
import { callKey, type FaultContext, type FaultType, recordIntent } from '../fault-context.ts';
import { type Injection, scheduled } from '../fault-schedule.ts';
import { type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { type Details, skipped } from '../outcomes.ts';
import { BackgroundCalls } from './background-call.ts';

const COMMAND_TIMEOUT_MS = 10_000;

/** The reason of a command without an answer. */
export const timedOut = 'timed out, and may have taken effect';

export interface AdminCommands {
  /** The call that starts the fault. If it runs in the background, other faults wait until it calls `release`. */
  inject(call: Call, random: Random, signal: AbortSignal, release?: () => void): Promise<FaultOutcome>;
  /** The call that ends the fault. */
  settle(signal: AbortSignal, call: Call, release?: () => void): Promise<FaultOutcome>;
  /** Absent if these commands always leave the system in a healthy state. */
  restore?(): Promise<FaultOutcome>;
}

interface CommandOptions {
  readonly timeoutMs?: (context: FaultContext) => number;
  readonly injections?: (context: FaultContext) => readonly Injection[];
  /** The final heal, if it differs from the others. */
  readonly recovery?: Call;
  /** The calls that run in the background if the run has other faults. */
  readonly inBackground?: readonly string[];
}

/** `commandsOf` returns undefined if the system does not support these commands. */
export function commandFault(
  description: FaultDescription,
  commandsOf: (context: FaultContext) => AdminCommands | undefined,
  { timeoutMs = () => 20_000, injections, recovery, inBackground = [] }: CommandOptions = {},
): FaultType {
  const { from, to } = description.band;
  const [settle = ''] = to;
  const defaults = from.map((f) => ({ call: { f }, weight: 1 }));
  return {
    description: { ...description, inBackground },
    make(context) {
      const stream = context.stream.fork(`nemesis/${description.name}`);
      const commands = commandsOf(context);
      const unsupported = skipped(`${context.system.name} does not support this fault in this configuration`);
      let injected = 0;
      const invoke = async (call: Call, signal: AbortSignal, release?: () => void): Promise<FaultOutcome> => {
        if (commands === undefined) return unsupported;
        if (call.f === settle) return commands.settle(signal, call, release);
        const random = stream.fork('targets').fork(callKey(context, injected++)).source();
        return commands.inject(call, random, signal, release);
      };
      const background = new BackgroundCalls(invoke, context.underway);
      const choices = injections?.(context) ?? defaults;
      const schedule = scheduled(context, stream, choices, { f: settle }, { duringChanges: 'strikes' });
      return {
        ...description,
        inBackground,
        nemesis: {
          fs: [...from, ...to, ...inBackground.map(beginningOf)],
          timeoutMs: timeoutMs(context),
          restoreOrder: restoreOrder.dead,
          invoke: (call, signal) => background.invoke(call, signal),
          async restore() {
            await background.stop();
            return commands?.restore?.() ?? skipped('there is nothing to undo');
          },
        },
        generator: background.split(schedule.generator, context.pace.faultCount > 1 ? inBackground : []),
        finish: background.finish,
        recovery: recovery === undefined ? schedule.recovery : sequence([recovery]),
      };
    },
  };
}

export async function runAdminCommand(
  context: FaultContext,
  f: string,
  evidence: Details,
  signal: AbortSignal,
  act: (late: AbortSignal) => Promise<void>,
): Promise<FaultOutcome> {
  const refused = await recordIntent(context, { f, targets: evidence['targets'] ?? evidence });
  if (refused !== undefined) return refused;
  const { timer } = context;
  const begun = timer.now();
  const command = async (late: AbortSignal): Promise<FaultOutcome> => {
    await act(late);
    return { status: 'applied', evidence: { ...evidence, ms: elapsedMs(timer, begun) } };
  };
  try {
    return (await withTimeout(timer, COMMAND_TIMEOUT_MS, command, signal)) ?? skipped(timedOut, evidence);
  } catch (error) {
    return skipped(errorMessage(error), evidence);
  }
}
