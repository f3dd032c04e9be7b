// Reads and validates the actions and properties of an adapter.

import { awaitUnfinishedCall, type Step } from '../../../checkers/actions/steps.ts';
import type { ActionCommand, ActionFields, ActionFunction } from '../../../harness/api/adapter-actions.ts';
import { allowedInstead } from '../../../harness/core/nearest-word.ts';
import { ownAdvice } from '../own-advice.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface DeclaredStep {
  readonly step: Step;
  readonly body: ActionFunction<unknown> | ActionCommand;
}

const groups = [
  ['actions', 'action'],
  ['always', 'always'],
  ['eventually', 'eventually'],
] as const;
export const stepFields: readonly string[] = groups.map(([field]) => field);
export const actionFields: readonly string[] = ['state', 'outageErrors', ...stepFields];
const commandFields = ['command', 'violation', 'env', 'timeoutMs', 'direct'];

/** Whether the adapter has a field for actions or properties. */
export function hasSteps(adapter: object): boolean {
  return stepFields.some((field) => Reflect.get(adapter, field) !== undefined);
}

/** The adapter must have passed `findActionError`. */
export function declaredSteps(adapter: object): readonly DeclaredStep[] {
  return groups.flatMap(([field, kind]) =>
    Object.entries((adapter as ActionFields<unknown>)[field] ?? {}).map(([name, body]) => ({
      step: { name, kind, ...(typeof body !== 'function' && { isCommand: true as const }) },
      body,
    })),
  );
}

/** A clause without its subject, or undefined if the actions and properties are valid. Their fields must have their shapes. */
export function findActionError(adapter: object): string | undefined {
  if (!hasSteps(adapter)) return undefined;
  const fields = adapter as ActionFields;
  const names = new Set<string>();
  for (const [field] of groups) {
    for (const [name, body] of Object.entries(fields[field] ?? {})) {
      const problem =
        findNameError(name, names) ??
        (typeof body === 'function' ? undefined : findProgramError({ ...body }));
      if (problem !== undefined) return `has an entry ${JSON.stringify(name)} in ${field} ${problem}`;
      names.add(name);
    }
  }
  if (Object.keys(fields.actions ?? {}).length > 0) return undefined;
  const field = stepFields.find((each) => each in adapter) ?? 'actions';
  return `has no actions; add at least one, such as actions: { async order(app, { id }, signal) { … } }. If ${field} is your own helper or state, ${ownAdvice(adapter, [field])}`;
}

function findNameError(name: string, taken: ReadonlySet<string>): string | undefined {
  if (name === awaitUnfinishedCall) return 'whose name is reserved';
  if (taken.has(name)) return 'whose name another action or property has; rename one of them';
  return /^\S(?:.*\S)?$/.test(name)
    ? undefined
    : 'whose name must be one line of text, without spaces around it';
}

function findProgramError(body: Fields): string | undefined {
  const unknown = Object.keys(body).find((field) => !commandFields.includes(field));
  if (unknown !== undefined)
    return `with the unknown field '${unknown}'; ${allowedInstead(unknown, commandFields)}`;
  const { command, violation, env, timeoutMs = 1, direct = false } = body;
  if (!isListOf(command, (word) => typeof word === 'string'))
    return "whose command is not a list of strings, such as ['node', 'orders.test.mjs']";
  if (!isListOf([violation].flat(), isFailurePattern))
    return 'that must say which of its failures are violations, with a pattern of its output or an exit code, as in violation: /AssertionError/';
  if (env !== undefined && typeof env !== 'function')
    return 'whose env is not a function, such as ({ node }) => ({ BASE_URL: node.url })';
  if (typeof direct !== 'boolean') return 'whose direct is neither true nor false';
  return isPositiveInteger(timeoutMs) ? undefined : 'whose timeoutMs is not a positive integer';
}

function isFailurePattern(value: unknown): boolean {
  return value instanceof RegExp || (typeof value === 'string' && value !== '') || isPositiveInteger(value);
}

function isPositiveInteger(value: unknown): boolean {
  return Number.isInteger(value) && Number(value) > 0;
}

function isListOf(value: unknown, isValid: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.length > 0 && value.every(isValid);
}
