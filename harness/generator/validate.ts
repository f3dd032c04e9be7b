// Validates what a generator returns, and reports which rule it broke.

import { errorMessage } from '../../checkers/error-message.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../../checkers/json.ts';
import type { Context, Next, OpGenerator, Planned } from './generator.ts';

/** A generator threw or returned a malformed result. */
export class GeneratorError extends Error {
  override name = 'GeneratorError';
}

/** `generator.next`, checked. Throws GeneratorError. */
export function askNext(generator: OpGenerator, context: Context): Next {
  let next: Next;
  try {
    next = generator.next(context);
  } catch (error) {
    throw thrownIn(`next at ${context.time} ns`, error);
  }
  checkNext(next, context);
  return next;
}

/** `generator.update`, checked. Throws GeneratorError. */
export function updateWith(generator: OpGenerator, context: Context, event: Op): OpGenerator {
  let updated: OpGenerator;
  try {
    updated = generator.update(context, event);
  } catch (error) {
    throw thrownIn(`update with op ${event.index} at ${context.time} ns`, error);
  }
  checkGenerator('the result of update', updated);
  return updated;
}

function thrownIn(what: string, cause: unknown): GeneratorError {
  return new GeneratorError(`the generator threw in ${what}: ${errorMessage(cause)}`, { cause });
}

function checkNext(next: Next, context: Context): void {
  const kind: unknown = (next as { kind?: unknown } | null | undefined)?.kind;
  if (kind !== 'op' && kind !== 'pending' && kind !== 'exhausted') {
    throw new GeneratorError(
      `"next" must return the kind "op", "pending" or "exhausted", but it returned ${shown(next)}`,
    );
  }
  if (next.kind === 'op') checkOp(next.op, context);
  if (next.kind !== 'exhausted') checkGenerator('"rest"', next.rest);
  if (next.kind === 'op' && next.kept !== undefined) checkGenerator('"kept"', next.kept);
  if (
    next.kind === 'pending' &&
    next.until !== undefined &&
    (typeof next.until !== 'number' || Number.isNaN(next.until))
  ) {
    throw new GeneratorError(`"until" must be a number of nanoseconds, but it is ${shown(next.until)}`);
  }
}

function checkGenerator(name: string, generator: Partial<OpGenerator> | undefined): void {
  if (typeof generator?.next !== 'function' || typeof generator.update !== 'function')
    throw new GeneratorError(`${name} must be a generator, with the methods next and update`);
}

function checkOp(op: Planned, context: Context): void {
  const error = findError(op, context);
  if (error !== undefined) throw new GeneratorError(`${error}: ${shown(op)} at ${context.time} ns`);
}

function findError(op: Planned, context: Context): string | undefined {
  if (typeof op !== 'object' || op === null) return 'a result of kind "op" must have an op';
  if (!Number.isFinite(op.time)) return "an op's time must be a finite number of nanoseconds";
  if (!context.free.includes(op.thread)) {
    return context.threads.includes(op.thread)
      ? `thread ${op.thread} is not free (free: ${context.free.join(' ') || 'none'})`
      : `thread ${String(op.thread)} does not exist (threads: ${context.threads.join(' ')})`;
  }
  const call: { f?: unknown; key?: unknown; value?: Json } | undefined = op.call;
  if (typeof call !== 'object' || call === null) return 'an op must have a call';
  if (typeof call.f !== 'string' || call.f === '') return 'a call must have f, the function name';
  if (call.key !== undefined && typeof call.key !== 'string') return "a call's key must be a string";
  return call.value === undefined || isJson(call.value) ? undefined : "a call's value must be JSON";
}

export function isJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value === 'number') return Number.isFinite(value);
  try {
    return canonicalJson(value as Json) !== '';
  } catch {
    return false;
  }
}

/** A value of unknown type, for an error message. */
export function shown(value: unknown): string {
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    return String(value);
  }
}
