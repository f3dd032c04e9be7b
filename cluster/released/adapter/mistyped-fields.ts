// A field that sets a check or a guard must not be ignored for its shape or its case, since the test could then pass without it. Its value is
// taken for the adapter's own state or helper only if it is made of something else than the field would be, or its functions read it.

import { fieldShapes, isRecord, misshapenFields, roleFieldShapes } from '../../adapter/field-shapes.ts';
import { declaresActions, hasField } from './own-actions.ts';
import { readsMember } from './own-members.ts';
import { declaredRoles } from './own-roles.ts';
import { misspelledFields } from './unknown-fields.ts';

type Fields = Readonly<Record<string, unknown>>;
type LooksSet = (value: unknown, owner: Fields) => boolean;

/** The value itself, or everything in it if it is a list or a set. */
const itemsOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value) || value instanceof Set ? [...value].flat(2) : [value];
const membersOf = (value: unknown): readonly unknown[] =>
  isRecord(value) ? Object.values(value) : typeof value === 'function' ? [] : itemsOf(value);

const isText = (value: unknown): boolean => typeof value === 'string';
const isPattern = (value: unknown): boolean => isText(value) || value instanceof RegExp;
const isFunction = (value: unknown): boolean => typeof value === 'function';
const isClass = (value: unknown): boolean => isFunction(value) && /^class\b/.test(String(value));

/** Also in a `Map`, and in a list of objects such as `{ pattern, reason }`. */
const holdsPattern = (value: unknown): boolean =>
  (value instanceof Map ? [...value].flat() : membersOf(value)).flatMap(membersOf).some(isPattern);
const hasText = (value: unknown): boolean => itemsOf(value).some(isText);
const isFlag = (value: unknown): boolean => value === 0 || value === 1 || hasText(value);
/** A counter starts at zero. */
const hasErrors = (value: unknown): boolean =>
  itemsOf(value).some((item) => isPattern(item) || (typeof item === 'number' && item > 0));
/** Zero means what the default does. */
const isRaisedFlag = (value: unknown): boolean => value !== 0 && isFlag(value);
const hasSteps = (value: unknown): boolean =>
  membersOf(value).some((body) => isFunction(body) || (isRecord(body) && 'command' in body));
const isPartOfActions: LooksSet = (value, { actions, always, eventually }) =>
  hasSteps(value) && hasSteps(actions) && (hasSteps(always) || hasSteps(eventually));

const checksAndGuards: Readonly<Record<string, LooksSet>> = {
  neverLogged: (value) => itemsOf(value).some(isFunction) || holdsPattern(value),
  logFiles: (value, { neverLogged }) => neverLogged !== undefined && hasText(value),
  definite: hasErrors,
  outageErrors: (value, { actions }) => hasSteps(actions) && hasErrors(value),
  actions: isPartOfActions,
  always: isPartOfActions,
  eventually: isPartOfActions,
  objects: (value) => isRecord(value) && Object.values(value).some(hasSteps),
  usualFaults: hasText,
  dataFiles: hasText,
  egress: isFlag,
  syncsLater: isRaisedFlag,
  canDowngrade: isFlag,
  alwaysReconnect: isFlag,
  standIn: isRaisedFlag,
  // The service's own policy would excuse its exits.
  restart: (value) => value === false,
};

/** These turn on a check too, but a value of another shape is no attempt to set them. `Raft` is a plausible name of an adapter's own. */
const otherChecks = ['strictCas', 'availableWithMajority'];

/** A clause without its subject, or `undefined` if every misshapen or misspelled member can be ignored. */
export function findRefusedField(adapter: object): string | undefined {
  for (const [name, role] of declaredRoles(adapter)) {
    const mistyped = findMistypedRoleField(role, adapter);
    if (mistyped !== undefined) return `has a role ${name} with ${mistyped}`;
  }
  const problem = findMistypedField(adapter) ?? findMiscasedField(adapter) ?? findNeededField(adapter);
  return problem && `has ${problem}`;
}

/** An adapter with no other client calls cannot do without these fields. */
function findNeededField(adapter: object): string | undefined {
  if (['read', 'write', 'objects'].some((field) => hasField(adapter, field)) || declaresActions(adapter))
    return undefined;
  const needed = (['client', 'objects'] as const).find((field) => misshapenFields(adapter).includes(field));
  return needed && `an invalid ${needed}; expected ${fieldShapes[needed].expected}`;
}

/** Such as `the field neverlogged; …`, for a member that differs from a check or a guard only in case. */
function findMiscasedField(adapter: object): string | undefined {
  const owner = adapter as Fields;
  const field = misspelledFields(adapter).find(({ name, meant }) => {
    const [value, looksSet] = [owner[name], checksAndGuards[meant]];
    const isCheck = looksSet !== undefined || otherChecks.includes(meant);
    if (!isCheck || name.toLowerCase() !== meant.toLowerCase() || isClass(value)) return false;
    return roleFieldShapes[meant]?.matches(value, owner) === true || looksSet?.(value, owner) === true;
  });
  return (
    field &&
    `the unknown field '${field.name}'; write '${field.meant}', or choose another name if it is the adapter's own`
  );
}

/** Such as `an invalid egress; expected true or false`. */
function findMistypedField(adapter: object): string | undefined {
  return findMistyped(adapter as Fields, misshapenFields(adapter), fieldShapes);
}

function findMistypedRoleField(role: Fields, adapter: object): string | undefined {
  const inherited = { neverLogged: (adapter as Fields)['neverLogged'] };
  return findMistyped({ ...inherited, ...role }, misshapenFields(role, roleFieldShapes), roleFieldShapes);
}

function findMistyped(
  owner: Fields,
  misshapen: readonly string[],
  shapes: typeof roleFieldShapes,
): string | undefined {
  const field = misshapen.find(
    (name) => checksAndGuards[name]?.(owner[name], owner) && !readsMember(owner, name),
  );
  return (
    field &&
    `an invalid ${field}; expected ${shapes[field]?.expected}, or another name if it is the adapter's own`
  );
}
