// Records the history of busy clients that use a simulated store. Each call takes effect at one moment, so the history is valid by
// construction, unless the store's violation is requested.

import { EFFECT, INVOKE, momentsOf } from '../../../../checkers/budget/busy-clients.fixture.ts';
import { type History, HistoryBuilder, type NewOp } from '../../../../checkers/history/history.ts';
import type { Call } from '../../../../checkers/history/operation.ts';
import type { Json } from '../../../../checkers/json.ts';
import { randomNumbers } from '../../../../checkers/random-numbers.ts';

export interface Shape {
  readonly seed: number;
  readonly operations: number;
  /** Each client always has one open operation. */
  readonly clients: number;
  /** The number of keys in use at a time. */
  readonly keys: number;
  /** Each key is replaced after about this many operations. */
  readonly operationsPerKey: number;
  /** The share of calls that time out. Half of them take effect, some much later. */
  readonly timeouts: number;
  readonly hasViolation: boolean;
}

/** The fields in which a completion differs from its invocation. */
export type Reply = Pick<NewOp, 'type' | 'value' | 'error' | 'found'>;

export interface Request {
  readonly call: Call & { readonly node?: string };
  /** Applies the call to the store. */
  readonly execute: () => Reply;
}

export interface Caller {
  readonly client: number;
  /** A client continues as a new process after a timeout. */
  readonly process: number;
}

/** Between two requests of a script, lets the busy clients go on for a while, or hands the script to a new process. */
export type Interlude = 'pause' | 'new-process';
/** Requests that an extra client makes one after another. None times out, and no other call takes effect between two of them. */
export type Script = Iterable<Request | Interlude>;

export interface Store {
  readonly opening?: () => Script;
  readonly next: (caller: Caller) => Request;
  /** Contains a wrong result that no timeout and no concurrent call can explain. */
  readonly violation: () => Script;
  /** Runs long after all other calls have ended. */
  readonly closing?: () => Script;
}

export interface Choices {
  readonly shape: Shape;
  readonly chance: (probability: number) => boolean;
  readonly below: (bound: number) => number;
  /** One of the keys that are in use. */
  readonly key: () => string;
  /** A positive integer that is larger than all before. */
  readonly unique: () => number;
}

export type Generate = (shape: Shape) => History;

const VIOLATION_AT_SHARE = 0.7;
const MAX_PAUSE_OPERATIONS = 40;
/** Longer than the time in which an eventually consistent store must converge. */
const CLOSING_DELAY_NS = 30e9;

export function ok(value?: Json): Reply {
  return { type: 'ok', ...(value !== undefined && { value }) };
}

export const mismatch: Reply = { type: 'fail', error: { code: 'cas-mismatch' } };

/** A call that returns nothing. */
export function update(call: Request['call'], apply: () => unknown): Request {
  return {
    call,
    execute() {
      apply();
      return ok(call.value);
    },
  };
}

/** A call that gets this reply, and does not reach the store. */
export function faked(call: Request['call'], reply: Reply = ok(call.value)): Request {
  return { call, execute: () => reply };
}

export function simulated(makeStore: (choices: Choices) => Store): Generate {
  return (shape) => {
    const random = randomNumbers(shape.seed);
    const recorder = new Recorder();
    const store = makeStore(choicesOf(shape, random, recorder));
    const open = new Map<number, { readonly request: Request; reply?: Reply }>();
    const violation = Iterator.from(shape.hasViolation ? store.violation() : []);
    const isCrashed = (): boolean => random() < shape.timeouts;
    const pauseOperations = Math.min(MAX_PAUSE_OPERATIONS, shape.operations / 10);
    let resumesAt = shape.operations * VIOLATION_AT_SHARE;
    recorder.play(Iterator.from(store.opening?.() ?? []));
    for (const moment of momentsOf(random, { ...shape, isCrashed })) {
      const { kind, operation, process } = moment;
      recorder.advanceTo(moment.time);
      if (kind === INVOKE) {
        const request = store.next({ client: process % shape.clients, process });
        open.set(operation, { request });
        recorder.invoke(process, request);
      }
      const pending = open.get(operation)!;
      if (kind === EFFECT) pending.reply = pending.request.execute();
      else if (kind !== INVOKE) {
        recorder.complete(process, pending.request, moment.isCrashed ? undefined : pending.reply);
        if (!moment.isCrashed) open.delete(operation);
      }
      if (recorder.invocations < resumesAt) continue;
      resumesAt = recorder.play(violation) ? recorder.invocations + pauseOperations : Infinity;
    }
    recorder.advanceTo(recorder.time + CLOSING_DELAY_NS);
    recorder.play(Iterator.from(store.closing?.() ?? []));
    return recorder.builder.build();
  };
}

function choicesOf(shape: Shape, random: () => number, recorder: Recorder): Choices {
  const { keys, operationsPerKey } = shape;
  const below = (bound: number): number => Math.floor(random() * bound);
  let last = 0;
  return {
    shape,
    below,
    chance: (probability) => random() < probability,
    key: () => `k${Math.floor(recorder.invocations / (keys * operationsPerKey)) * keys + below(keys)}`,
    unique: () => ++last,
  };
}

class Recorder {
  readonly builder = new HistoryBuilder();
  time = 0;
  invocations = 0;
  /** Processes are numbered as they appear. Those of scripts are negative before that. */
  readonly #numbers = new Map<number, number>();
  #scriptProcess = -1;

  advanceTo(time: number): void {
    this.time = Math.max(this.time, time);
  }

  invoke(process: number, { call }: Request): void {
    this.invocations++;
    this.#append(process, { ...call, type: 'invoke' });
  }

  /** Without a reply, the call has timed out. */
  complete(process: number, { call }: Request, reply: Reply | undefined): void {
    const { value: _, ...withoutArgument } = call;
    const completion = reply ?? { type: 'info', error: { code: 'timeout' } };
    this.#append(process, { ...(completion.type === 'ok' ? withoutArgument : call), ...completion });
  }

  /** Returns whether the script has paused, rather than ended. */
  play(script: Iterator<Request | Interlude, unknown>): boolean {
    for (let step = script.next(); step.done !== true; step = script.next()) {
      if (step.value === 'pause') return true;
      if (step.value === 'new-process') this.#scriptProcess--;
      else {
        this.invoke(this.#scriptProcess, step.value);
        this.complete(this.#scriptProcess, step.value, step.value.execute());
      }
    }
    return false;
  }

  #append(process: number, op: Omit<NewOp, 'time' | 'process'>): void {
    const number = this.#numbers.getOrInsert(process, this.#numbers.size);
    this.builder.append({ ...op, process: number, time: this.time++ });
  }
}
