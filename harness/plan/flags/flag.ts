// The flags and arguments of a command as data: their help texts, defaults and types.

export interface Flag<Value = unknown> {
  readonly kind: 'text' | 'number' | 'switch';
  readonly describe: string;
  /** Also determines the type of the flag's values. */
  readonly default: Value;
  readonly choices?: readonly string[];
  /** Stands for the value in the help, such as `DURATION`. */
  readonly placeholder?: string;
  /** Another name; a single letter takes a single dash. */
  readonly alias?: string;
  readonly conflicts?: readonly string[];
  /** Makes it required: the error message when it is missing. */
  readonly missing?: string;
  /** A positional argument that takes several values. */
  readonly isList?: true;
  /** It is accepted, but left out of the help. */
  readonly isHidden?: true;
}

export type Flags = Readonly<Record<string, Flag>>;
export type ValuesOf<F extends Flags> = { readonly [Name in keyof F]: F[Name]['default'] };

/** The help shows `defaultValue`. */
export function text(describe: string): Flag<string | undefined>;
export function text(describe: string, defaultValue: string): Flag<string>;
export function text(describe: string, defaultValue?: string): Flag<string | undefined> {
  return { kind: 'text', describe: describe + defaultNote(defaultValue), default: defaultValue };
}

export function number(describe: string): Flag<number | undefined>;
export function number(describe: string, defaultValue: number): Flag<number>;
export function number(describe: string, defaultValue?: number): Flag<number | undefined> {
  return { kind: 'number', describe: describe + defaultNote(defaultValue), default: defaultValue };
}

export function choice<Name extends string>(
  describe: string,
  choices: readonly Name[],
): Flag<Name | undefined>;
export function choice<Name extends string>(
  describe: string,
  choices: readonly Name[],
  defaultValue: Name,
): Flag<Name>;
export function choice(describe: string, choices: readonly string[], defaultValue?: string): Flag {
  return {
    ...text(`${describe}: ${choices.join(', ')}${defaultNote(defaultValue)}`),
    choices,
    default: defaultValue,
  };
}

/** `--name` and `--no-name`. */
export function toggle(describe: string): Flag<boolean> {
  return { kind: 'switch', describe, default: false };
}

/** A required argument. */
export function needed(describe: string, missing: string): Flag<string> {
  return { kind: 'text', describe, default: '', missing };
}

export function list(describe: string, missing?: string): Flag<readonly string[]> {
  return { kind: 'text', describe, default: [], isList: true, ...(missing !== undefined && { missing }) };
}

/** Shows a default that the command applies itself, because it must know whether the flag was given. */
export function showingDefault<Value>(flag: Flag<Value>, shown: string): Flag<Value> {
  return { ...flag, describe: flag.describe + defaultNote(shown) };
}

function defaultNote(defaultValue: string | number | undefined): string {
  return defaultValue === undefined ? '' : ` [default: ${defaultValue}]`;
}
