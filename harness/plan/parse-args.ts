// Reads the words of a command line. Each of them has an effect or is refused: a mistyped flag could inject faults.

import { Parser } from 'yargs/helpers';
import { UsageError } from '../core/errors.ts';
import { didYouMean } from '../core/nearest-word.ts';
import { unknownName } from '../core/unknown-name.ts';
import { isDuration } from './duration.ts';
import type { Flag, Flags, ValuesOf } from './flag.ts';
import { standardStream } from './input-name.ts';

export interface Syntax<Places extends Flags = Flags, Options extends Flags = Flags> {
  /** The command. */
  readonly name: string;
  /** Its arguments without a flag, in their order. */
  readonly places: Places;
  readonly flags: Options;
}

/** What a command gets. */
export type ArgumentsOf<S extends Pick<Syntax, 'places' | 'flags'>> = ValuesOf<S['places'] & S['flags']>;

/** A repeated flag has a list of values. */
const configuration = { 'dot-notation': false, 'parse-positional-numbers': false, 'populate--': true };

/**
 * `words` follow the name of the command. The last value of a repeated flag counts, because scripts and aliases append flags to replace
 * earlier ones; `note` gets a line about it. Throws UsageError.
 */
export function parseArgs<Places extends Flags, Options extends Flags>(
  syntax: Syntax<Places, Options>,
  words: readonly string[],
  note: (text: string) => void = () => {},
): ValuesOf<Places & Options> {
  const { name: command, places, flags } = syntax;
  const isSwitch = (name: string) => flags[name]?.kind === 'switch';
  const names = Object.keys(flags);
  const found = Parser(checkedWords(syntax, words), {
    boolean: names.filter(isSwitch),
    string: names.filter((name) => !isSwitch(name)),
    alias: Object.fromEntries(names.map((name) => [name, flags[name]?.alias ?? []])),
    configuration,
  });
  const others = found._.map((word) => (word === '-' ? standardStream : String(word)));
  others.push(...(found['--'] ?? []).map((path) => String(path).replace(/^-/, './-')));
  const values = new Map<string, unknown>();
  for (const name of names.filter((each) => each in found)) {
    const given = [found[name]].flat();
    const last: unknown = given.at(-1);
    if (new Set(given).size > 1)
      note(`--${name}: given more than once; the last value counts: ${String(last)}`);
    values.set(name, isSwitch(name) ? last : valueOf(name, last, flags[name]));
  }
  for (const [name, { isList }] of Object.entries(places)) {
    const own = others.splice(0, isList ? Infinity : 1);
    if (own.length > 0) values.set(name, isList ? own : own[0]);
  }
  const [extra] = others;
  if (extra !== undefined)
    throw new UsageError(
      `${command}: '${extra}' is not expected here (see faultline ${command} --help)${valueMeant(words, extra)}`,
    );
  refuseWrongValues(syntax, values);
  const defaults = Object.entries<Flag>({ ...places, ...flags }).map(([name, flag]) => [name, flag.default]);
  return Object.fromEntries([...defaults, ...values]) as ValuesOf<Places & Options>;
}

/** The parser takes every flag, any value of a switch for "false", and `-5s` for flags. */
function checkedWords(syntax: Syntax, words: readonly string[]): string[] {
  const { flags } = syntax;
  const checked: string[] = [];
  for (const [i, word] of words.entries()) {
    if (word === '--') return [...checked, ...words.slice(i)];
    // A dash alone is a file.
    if (/^-\D/.test(word)) {
      const [, long = '', short = '', value = ''] =
        /^(?:--([^=]+)|-([a-z])(?=$|[\d=]))(?:=(.*))?/is.exec(word) ?? [];
      const spelled = long || short;
      const name = nameOf(spelled, flags) ?? nameOf(spelled.replace(/^no-/, ''), flags);
      if (name === undefined) throw unknownFlag(word, syntax);
      if (flags[name]?.kind === 'switch' && !['', 'true', 'false'].includes(value))
        throw new UsageError(`--${name}: takes no value, found '${value}'; write --${name}, or leave it out`);
    }
    const isNegative = /^-\d/.test(word) && checked.at(-1)?.startsWith('--') === true;
    checked.push(isNegative ? `${checked.pop()}=${word}` : word);
  }
  return checked;
}

/** `timeLimit` is another spelling of `time-limit`. */
function nameOf(spelled: string, flags: Flags): string | undefined {
  const name = spelled.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return Object.keys(flags).find((each) => each === name || flags[each]?.alias === name);
}

function valueOf(name: string, value: unknown, flag: Flag | undefined): unknown {
  if (value === false) {
    const instead = name === 'nemesis' ? 'write --nemesis none' : `leave --${name} out for its default`;
    throw new UsageError(`--no-${name}: no such flag; ${instead}`);
  }
  const text = String(value);
  if (text.trim() === '') throw new UsageError(`--${name}: its value is missing`);
  return flag?.kind === 'number' ? Number(text) : text;
}

function unknownFlag(word: string, { name, places, flags }: Syntax): UsageError {
  const [typed = ''] = word.split('=');
  if (typed.slice(2) in places) {
    const names = Object.keys(places).map((place) => place.toUpperCase());
    return new UsageError(`${typed}: no such flag; write: faultline ${[name, ...names].join(' ')}`);
  }
  const whole = typed.replace(/^-(?=[^-]{2})/, '--');
  const meant = didYouMean(whole, flagNames(flags));
  return new UsageError(`unknown flag '${typed}' (see faultline ${name} --help)${meant}`);
}

/** With their dashes. */
export function flagNames(flags: Flags): readonly string[] {
  const names = Object.entries(flags).flatMap(([name, { alias = '' }]) => [name, alias]);
  return [...names, 'help', 'version'].filter((name) => name.length > 1).map((name) => `--${name}`);
}

/** For an extra word that belongs to the value before it: `--time-limit 90 s`, `--nodes 5 nodes`. */
function valueMeant(words: readonly string[], stray: string): string {
  const at = words.findIndex((word, i) => word === stray && /^--[a-z]/.test(words[i - 2] ?? ''));
  const [flag = '', value = ''] = words.slice(Math.max(0, at - 2), Math.max(0, at));
  if (at < 0 || value.startsWith('-')) return '';
  if (flag.replace(/s$/, '') === `--${stray.replace(/s$/, '')}`) return `; did you mean '${flag} ${value}'?`;
  if (flag === '--nemesis') return `; did you mean '${flag} ${value.replace(/,$/, '')},${stray}'?`;
  return /^\d+$/.test(value) && isDuration(`${value} ${stray}`)
    ? `; did you mean '${flag} ${value}${stray}'?`
    : '';
}

function refuseWrongValues({ name: command, places, flags }: Syntax, values: ReadonlyMap<string, unknown>) {
  for (const [name, { missing, choices, conflicts }] of Object.entries({ ...places, ...flags })) {
    const value = values.get(name);
    if (value === undefined && missing !== undefined) throw new UsageError(`${command}: ${missing}`);
    if (typeof value === 'string' && choices?.includes(value) === false)
      throw unknownName(name in places ? command : `--${name}`, value, choices);
    const other = conflicts?.find((each) => value !== undefined && values.has(each));
    if (other !== undefined) throw new UsageError(`--${name} and --${other}: only one of them can be given`);
  }
}
