// Refuses calls and initial values that a model does not support.

import type { Call } from '../history/operation.ts';
import { canonicalJson, type Json } from '../json.ts';
import { bare } from '../json-errors.ts';
import { readableJson } from '../readable-json.ts';

export class InitialValueError extends Error {
  override name = 'InitialValueError';
}

/** `allowed` is a noun phrase such as `an integer`. */
export function refuseInitial(model: string, initial: Json, allowed: string): InitialValueError {
  return new InitialValueError(`a ${model} cannot start from ${canonicalJson(initial)}; expected ${allowed}`);
}

/** Whether an object whose initial content is a list of values is empty at first. */
export function isEmpty(initial: Json | undefined): boolean {
  return initialArray('', initial).length === 0;
}

export function initialArray(model: string, initial: Json | undefined): readonly Json[] {
  if (initial === undefined) return [];
  if (!Array.isArray(initial)) throw refuseInitial(model, initial, 'a list of values');
  return initial as readonly Json[];
}

/** The form in which a call returns its result. */
export interface AnswerForm {
  /** A noun phrase such as `an integer`. */
  readonly allowed: string;
  readonly fits: (answer: Json) => boolean;
}

/**
 * Makes {@link Model.refuses}. `calls` has what each function needs, such as "a value"; undefined if nothing. `hasIt` returns whether a
 * call has it. `answers` has the functions that return a result in one form only.
 */
export function allowedCalls(
  model: string,
  calls: Readonly<Record<string, string | undefined>>,
  hasIt = ({ value }: Call): boolean => value !== undefined,
  answers: Readonly<Record<string, AnswerForm>> = {},
): (call: Call, answer?: Json) => string | undefined {
  const names = Object.keys(calls);
  const all = names.length === 1 ? names[0] : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  return (call, answer) => {
    const { f } = call;
    if (!Object.hasOwn(calls, f)) return `a ${model} supports only ${all}`;
    const needed = calls[f];
    if (needed !== undefined && !hasIt(call)) return `${withArticle(f)} needs ${needed}`;
    const form = Object.hasOwn(answers, f) ? answers[f] : undefined;
    if (form === undefined || answer === undefined || form.fits(answer)) return undefined;
    return wrongAnswer(f, form.allowed, answer);
  };
}

/** `allowed` is a noun phrase such as `an integer`. */
export function wrongAnswer(f: string, allowed: string, answer: Json): string {
  return `${withArticle(f)} returns ${allowed}, not ${bare(readableJson(answer))}`;
}

function withArticle(f: string): string {
  return `${/^[aeio]/.test(f) ? 'an' : 'a'} ${f}`;
}
