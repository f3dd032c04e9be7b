// The types of settings: how a value is parsed from a flag, printed as a flag, and validated.

import { parseJson } from '../../../checkers/json.ts';
import { parseEngineHost } from '../../../docker/engine/engine-host.ts';
import { UsageError } from '../../core/errors.ts';
import { findVersionError } from '../../core/required-version.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { durationMs } from '../flags/duration.ts';
import type { Flag } from '../flags/flag.ts';
import { integerInRange, separated } from '../flags/flag-values.ts';
import { runningEnvironments } from './scopes.ts';

/** A JavaScript type, as error messages name it. */
export type Kind = 'text' | 'a number' | 'true or false' | 'an array' | 'an object' | 'a function';

export interface ParseContext {
  readonly flag: string;
  /** The value of `--env`. */
  readonly environment: string | undefined;
}

export interface ValueType<Value, FlagKind extends Flag['kind'] = Flag['kind']> {
  /** The JavaScript types that a config may use. */
  readonly kinds: readonly Kind[];
  readonly flagKind: FlagKind;
  /** Stands for the value in the manual, such as `DURATION`. */
  readonly placeholder: string;
  readonly choices?: readonly string[];
  /** The value can name a file, a command, an image or a host, so it is not taken from a foreign results directory. */
  readonly isExternal?: true;
  /** Throws UsageError. */
  parse(text: string, context: ParseContext): Value;
  /** The inverse of `parse`. An empty string means that the flag is left out. */
  format(value: Value): string;
  /** Throws UsageError. */
  validate?(value: Value, flag: string): void;
}

export const boolean: ValueType<boolean, 'switch'> = {
  kinds: ['true or false'],
  flagKind: 'switch',
  placeholder: '',
  parse: (text) => text === 'true',
  format: String,
};

/** Text that only Faultline interprets, such as the name of a mutant. */
export function keyword(placeholder: string): ValueType<string, 'text'> {
  return { kinds: ['text'], flagKind: 'text', placeholder, parse: (text) => text, format: String };
}

export const faultlineVersion: ValueType<string, 'text'> = {
  ...keyword('VERSION'),
  validate(required, flag) {
    const problem = findVersionError(required);
    if (problem !== undefined) throw new UsageError(`--${flag}: the test ${problem}`);
  },
};

/** Text that names something outside Faultline: a file, a command, an image or a host. */
export function external(placeholder: string): ValueType<string, 'text'> {
  return { ...keyword(placeholder), isExternal: true };
}

/** A name; the library also accepts an object. */
export function nameOr<Instance extends object>(): ValueType<string | Instance, 'text'> {
  return { ...keyword('NAME'), kinds: ['text', 'an object'], format: String };
}

export function oneOf<const Name extends string>(choices: readonly Name[]): ValueType<Name, 'text'> {
  return {
    ...keyword('NAME'),
    choices,
    parse: (text) => text as Name,
    validate(value, flag) {
      if (!choices.includes(value)) throw unknownName(`--${flag}`, value, choices);
    },
  };
}

export const keywords: ValueType<readonly string[], 'text'> = {
  kinds: ['an array'],
  flagKind: 'text',
  placeholder: 'A,B',
  parse: separated,
  format: (names) => names.join(','),
};

export function integers(min: number, max: number): ValueType<readonly number[], 'text'> {
  const checked = (values: readonly number[], flag: string, text: string): readonly number[] => {
    const isAllowed = (value: number): boolean => Number.isInteger(value) && value >= min && value <= max;
    if (values.length > 0 && values.every(isAllowed)) return values;
    throw new UsageError(`--${flag}: ${text}; allowed: a list of integers from ${min} to ${max}`);
  };
  return {
    kinds: ['an array'],
    flagKind: 'text',
    placeholder: 'N,M',
    parse: (text, { flag }) => checked(separated(text).map(Number), flag, `"${text}"`),
    format: String,
    validate: (values, flag) => void checked(values, flag, JSON.stringify(values)),
  };
}

/** Texts that may contain commas, as a JSON array. Any other text is a single entry. */
export const sentences: ValueType<readonly string[], 'text'> = {
  ...keywords,
  placeholder: 'JSON',
  parse(text, { flag }) {
    const entries = text.trimStart().startsWith('[') ? parseJson(text) : [text];
    if (Array.isArray(entries) && entries.every((entry) => typeof entry === 'string')) return entries;
    throw new UsageError(`--${flag}: expected a JSON array of strings, such as ["a","b"]`);
  },
  format: (entries) => (entries.length === 0 ? '' : JSON.stringify(entries)),
};

export const faultList: ValueType<readonly string[], 'text'> = {
  ...keywords,
  format: (names) => names.join(',') || 'none',
};

export const engineList: ValueType<readonly string[], 'text'> = {
  ...keywords,
  isExternal: true,
  parse(text) {
    const engines = separated(text);
    if (engines.includes(''))
      throw new UsageError(`--engines: an address is missing in "${text}"; use ssh://a,ssh://b`);
    try {
      for (const address of engines) parseEngineHost(address, '--engines');
    } catch (error) {
      throw new UsageError((error as Error).message);
    }
    return engines;
  },
};

const number: ValueType<number, 'number'> = {
  kinds: ['a number'],
  flagKind: 'number',
  placeholder: 'N',
  parse: Number,
  format: String,
};

export const positiveNumber: ValueType<number, 'number'> = { ...number, validate: requirePositive };

export function integer(min: number, max: number): ValueType<number, 'number'> {
  return { ...number, validate: (value, flag) => void integerInRange(flag, value, min, max) };
}

/** In milliseconds; more than zero. */
export const duration: ValueType<number, 'text'> = {
  kinds: ['a number'],
  flagKind: 'text',
  placeholder: 'DURATION',
  parse: (text, { flag }) => durationMs(flag, text),
  format: (ms) => (ms % 1000 === 0 ? `${ms / 1000}s` : `${Number(ms.toFixed(6))}ms`),
  validate: requirePositive,
};

/** A bare number means seconds, as in Jepsen and Maelstrom. */
export const durationOrSeconds: ValueType<number, 'text'> = {
  ...duration,
  parse: (text, { flag }) => durationMs(flag, /^\d+(\.\d+)?$/.test(text) ? `${text}s` : text),
};

export const durationOrZero: ValueType<number, 'text'> = {
  ...duration,
  parse: (text, { flag }) => (text.trim() === '0' ? 0 : durationMs(flag, text)),
  validate(ms, flag) {
    if (!Number.isFinite(ms) || ms < 0) throw new UsageError(`--${flag}: ${ms}; allowed: 0 or more`);
  },
};

export const threadCount: ValueType<number | string, 'text'> = {
  ...keyword('N'),
  kinds: ['a number', 'text'],
  format: String,
};

export const nodeList: ValueType<number | readonly string[], 'text'> = {
  kinds: ['a number', 'an array'],
  flagKind: 'text',
  placeholder: 'N',
  parse: (text, { environment }) => parseNodes(text, environment),
  format: String,
};

export const seed: ValueType<number, 'text'> = {
  ...number,
  flagKind: 'text',
  parse: (text) => parseSeed(text),
};

/** Throws UsageError. */
export function parseNodes(text: string, environment = ''): number | readonly string[] {
  if (runningEnvironments.includes(environment)) return separated(text);
  if (/^\d+$/.test(text)) return Number(text);
  if (looksLikeMistypedCount(text))
    throw new UsageError(`--nodes: "${text}" is not a number; allowed: 1 to 15, or names such as n1,n2,n3`);
  return separated(text.replace(/^([^,]+),$/, '$1'));
}

/** A single word without a trailing number, such as `five`. The only node can have such a name if a comma follows it. */
export function looksLikeMistypedCount(text: string): boolean {
  return !text.includes(',') && !/^[A-Za-z].*\d$/.test(text);
}

/** Throws UsageError. */
export function parseSeed(text: string, flag = 'seed'): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (!Number.isSafeInteger(value))
    throw new UsageError(`--${flag}: "${text}"; allowed: an integer from 0 to ${Number.MAX_SAFE_INTEGER}`);
  return value;
}

function requirePositive(value: number, flag: string): void {
  if (Number.isFinite(value) && value > 0) return;
  throw new UsageError(`--${flag}: ${Number.isNaN(value) ? 'not a number' : value}; allowed: more than 0`);
}
