// What a storm waits for: a rare step, a disk call, or a write.

import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Step, StepWatch } from '../../core/step-watch.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type OpGenerator, pending } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { deferred, sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { awaitWriteCall } from '../await-write.ts';

export interface Wait {
  /** Absent if the environment cannot see steps. The wait then takes exactly `delayMs`. */
  readonly steps: StepWatch | undefined;
  readonly delayMs: number;
  /** Nodes may have nothing to say to each other. */
  readonly timeoutMs: number;
}

const rareStepEvent = 'rare-step';

/** The event that tells the generator of an alarm. */
export function rareStep(step: Step): Call {
  return { f: rareStepEvent, value: { ...step } };
}

/** It gets the step that a node has just taken, unless the wait ran out. */
type Reaction = (step: Step | undefined) => OpGenerator;

export function afterRareStep({ steps, delayMs, timeoutMs }: Wait, then: Reaction): OpGenerator {
  return afterAlarm(() => steps?.setAlarm(delayMs), steps === undefined ? delayMs : timeoutMs, then);
}

export function afterDiskCall(
  steps: StepWatch,
  node: NodeName,
  timeoutMs: number,
  then: Reaction,
): OpGenerator {
  return afterAlarm(() => steps.setDiskAlarm(node), timeoutMs, then);
}

function afterAlarm(setAlarm: () => void, timeoutMs: number, then: Reaction): OpGenerator {
  return deferred((startedAt) => {
    const deadline = startedAt + timeoutMs * nanosPerMs;
    setAlarm();
    const self: OpGenerator = {
      next: (context) =>
        context.time < deadline ? pending(self, deadline) : deferred(() => then(undefined)).next(context),
      update: (_, { f, value }) => (f === rareStepEvent ? then(Object(value) as Step) : self),
    };
    return self;
  });
}

/** `then` gets the length of the wait. It begins on a whole millisecond, where a list of calls can repeat it. */
export function afterWrite(timeoutMs: number, then: (waitedMs: number) => OpGenerator): OpGenerator {
  return deferred((startedAt) =>
    phases(
      sequence([{ f: awaitWriteCall, value: timeoutMs }]),
      deferred((time) => phases(sleep(1), then((time - startedAt) / nanosPerMs))),
    ),
  );
}
