// Names the store's code behind a call: its stack, and the functions that had run for the operation and returned.

import type { Frame, StepCode } from '../../../run-directory/explanation.ts';
import { type Call, type Capture, type FunctionEntry, taskOf } from '../inspection/journal.ts';
import { goHandOffs } from '../stacks/symbols.ts';
import { type FollowedOperation, isReply } from './follow-operation.ts';
import type { Traffic } from './traffic.ts';

type Stacks = ReadonlyMap<Capture | FunctionEntry, readonly Frame[]>;

interface Entered {
  readonly entry: FunctionEntry;
  readonly frames: readonly Frame[];
}

const maxFrames = 32;
const maxReturned = 6;

const hasOwnCode = (frames: readonly Frame[]): boolean => frames.some(({ isOwn }) => isOwn);

/** Undefined if nothing is known. `others` are the operations to compare it with. */
export function codeOfCall(
  call: Call,
  followed: FollowedOperation | undefined,
  traffic: Traffic,
  stacks: Stacks,
  others: readonly FollowedOperation[],
): StepCode | undefined {
  const captured =
    [...stacks].find(([event]) => event.kind === 'capture' && event.event === call.id)?.[1] ?? [];
  const since = followed?.operation.from ?? call.time;
  const inProcess = [...stacks].flatMap(([entry, frames]): Entered[] =>
    entry.kind === 'entry' &&
    entry.node === call.node &&
    entry.process === call.process &&
    entry.time >= since &&
    entry.time < call.time
      ? [{ entry, frames }]
      : [],
  );
  const foreign = traffic
    .between(since, call.time)
    .filter((event): event is Call => 'task' in event && !followed?.calls.has(event));
  // An event loop serves other requests in between.
  const resumedAt = foreign.findLast((event) => taskOf(event) === taskOf(call))?.time ?? since;
  const inTask = inProcess.filter(({ entry }) => entry.task === call.task && entry.time >= resumedAt);
  const handOff =
    call.kind === 'send' && !hasOwnCode(captured) ? findHandOff(inTask, inProcess, followed) : undefined;
  const stack = (handOff?.frames ?? captured).slice(0, maxFrames);
  const ran = handOff
    ? inProcess.filter(({ entry }) => entry.task === handOff.entry.task && entry.time <= handOff.entry.time)
    : inTask;
  const returned = outermost(ran, stack);
  const busy = new Set(foreign.map(taskOf));
  const helping = inProcess.filter(({ entry }) => entry.task !== call.task && !busy.has(taskOf(entry)));
  const elsewhere = isReply(call)
    ? outermost(helping, [...stack, ...returned, ...ranDuringAll(others, stacks)])
    : [];
  return stack.length + returned.length + elsewhere.length === 0 ? undefined : { stack, returned, elsewhere };
}

/** The functions that ran in the replying process during every one of these operations, and so set no other one apart. */
function ranDuringAll(operations: readonly FollowedOperation[], stacks: Stacks): readonly Frame[] {
  const [first = [], ...rest] = operations.flatMap(({ operation, calls }) => {
    const reply = [...calls.keys()].findLast(isReply);
    const entered = [...stacks].filter(
      ([entry]) =>
        entry.kind === 'entry' &&
        entry.node === reply?.node &&
        entry.process === reply.process &&
        entry.time >= operation.from &&
        entry.time < reply.time,
    );
    return entered.length === 0 ? [] : [entered.flatMap(([, frames]) => frames.slice(0, 1))];
  });
  const names = rest.map((frames) => new Set(frames.map((frame) => frame.function)));
  return first.filter((frame) => names.every((each) => each.has(frame.function)));
}

/** The call with which the store handed a message to Go's libraries. */
function findHandOff(
  inTask: readonly Entered[],
  inProcess: readonly Entered[],
  followed: FollowedOperation | undefined,
): Entered | undefined {
  const is =
    (pattern: RegExp) =>
    ({ frames }: Entered) =>
      pattern.test(frames[0]?.function ?? '') && hasOwnCode(frames);
  const tasks = new Set([...(followed?.calls.keys() ?? [])].map(taskOf));
  const ofOperation = inProcess.filter(({ entry }) => tasks.has(taskOf(entry)));
  return inTask.findLast(is(goHandOffs.reply)) ?? ofOperation.findLast(is(goHandOffs.request));
}

/** The store's functions that are not on the stack, in order. If there are too many, those that were called least deeply. */
function outermost(entered: readonly Entered[], stack: readonly Frame[]): Frame[] {
  // Only Go's entries have a stack. The stack pointer falls as calls nest.
  const depthOf = ({ entry }: Entered): number => entry.stack?.length ?? -entry.stackPointer;
  const names = new Set(stack.map((frame) => frame.function));
  const distinct: Entered[] = [];
  for (const each of entered) {
    const [frame] = each.frames;
    if (frame?.isOwn !== true || names.has(frame.function)) continue;
    names.add(frame.function);
    distinct.push(each);
  }
  const chosen = new Set(distinct.toSorted((a, b) => depthOf(a) - depthOf(b)).slice(0, maxReturned));
  return distinct.filter((each) => chosen.has(each)).flatMap(({ frames }) => frames.slice(0, 1));
}
