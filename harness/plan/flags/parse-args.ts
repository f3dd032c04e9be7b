// Parses a command line. Every argument either has an effect or is rejected, because a mistyped flag could inject faults.

import { Parser } from 'yargs/helpers';
import { UsageError } from '../../core/errors.ts';
import { didYouMean } from '../../core/nearest-word.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { isDuration } from './duration.ts';
import type { Flag, Flags, ValuesOf } from './flag.ts';
import { standardStream } from './input-name.ts';

export interface Syntax<Positionals extends Flags = Flags, Options extends Flags = Flags> {
  /** The command. */
  readonly name: string;
  /** In the order of the command line. */
  readonly positionals: Positionals;
  readonly flags: Options;
}

/** What a command gets. */
export type ArgumentsOf<S extends Pick<Syntax, 'positionals' | 'flags'>> = ValuesOf<
  S['positionals'] & S['flags']
>;

/** A repeated flag has a list of values. */
const configuration = { 'dot-notation': false, 'parse-positional-numbers': false, 'populate--': true };

/**
 * `argv` follows the command name. The last value of a repeated flag wins, because scripts and aliases append flags to replace
 * earlier ones; `note` gets a line about it. Throws UsageError.
 */
export function parseArgs<Positionals extends Flags, Options extends Flags>(
  syntax: Syntax<Positionals, Options>,
  argv: readonly string[],
  note: (text: string) => void = () => {},
): ValuesOf<Positionals & Options> {
  const { name: command, positionals, flags } = syntax;
  const isSwitch = (name: string) => flags[name]?.kind === 'switch';
  const names = Object.keys(flags);
  const found = Parser(checkedArgv(syntax, argv), {
    boolean: names.filter(isSwitch),
    string: names.filter((name) => !isSwitch(name)),
    alias: Object.fromEntries(names.map((name) => [name, flags[name]?.alias ?? []])),
    configuration,
  });
  const others = found._.map((arg) => (arg === '-' ? standardStream : String(arg)));
  others.push(...(found['--'] ?? []).map((path) => String(path).replace(/^-/, './-')));
  const values = new Map<string, unknown>();
  for (const name of names.filter((each) => each in found)) {
    const given = [found[name]].flat();
    const last: unknown = given.at(-1);
    if (new Set(given).size > 1)
      note(`--${name}: given more than once; using the last value: ${String(last)}`);
    values.set(name, isSwitch(name) ? last : valueOf(name, last, flags[name]));
  }
  for (const [name, { isList }] of Object.entries(positionals)) {
    const own = others.splice(0, isList ? Infinity : 1);
    if (own.length > 0) values.set(name, isList ? own : own[0]);
  }
  const [extra] = others;
  if (extra !== undefined)
    throw new UsageError(
      `${command}: unexpected argument '${extra}' (see faultline ${command} --help)${valueMeant(argv, extra)}`,
    );
  refuseWrongValues(syntax, values);
  const defaults = Object.entries<Flag>({ ...positionals, ...flags }).map(([name, flag]) => [
    name,
    flag.default,
  ]);
  return Object.fromEntries([...defaults, ...values]) as ValuesOf<Positionals & Options>;
}

/** Works around the parser, which accepts unknown flags, reads any value of a switch as false, and takes `-5s` for a flag. */
function checkedArgv(syntax: Syntax, argv: readonly string[]): string[] {
  const { flags } = syntax;
  const checked: string[] = [];
  for (const [i, arg] of argv.entries()) {
    if (arg === '--') return [...checked, ...argv.slice(i)];
    // A dash alone is a file.
    if (/^-\D/.test(arg)) {
      const [, long = '', short = '', value = ''] =
        /^(?:--([^=]+)|-([a-z])(?=$|[\d=]))(?:=(.*))?/is.exec(arg) ?? [];
      const spelled = long || short;
      const name = nameOf(spelled, flags) ?? nameOf(spelled.replace(/^no-/, ''), flags);
      if (name === undefined) throw unknownFlag(arg, syntax);
      if (flags[name]?.kind === 'switch' && !['', 'true', 'false'].includes(value))
        throw new UsageError(`--${name}: takes no value, found '${value}'; use --${name} alone, or omit it`);
    }
    const isNegative = /^-\d/.test(arg) && checked.at(-1)?.startsWith('--') === true;
    checked.push(isNegative ? `${checked.pop()}=${arg}` : arg);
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
    const instead = name === 'nemesis' ? 'use --nemesis none' : `omit --${name} to get its default`;
    throw new UsageError(`--no-${name}: no such flag; ${instead}`);
  }
  const text = String(value);
  if (text.trim() === '') throw new UsageError(`--${name}: its value is missing`);
  return flag?.kind === 'number' ? Number(text) : text;
}

function unknownFlag(arg: string, { name, positionals, flags }: Syntax): UsageError {
  const [typed = ''] = arg.split('=');
  if (typed.slice(2) in positionals) {
    const names = Object.keys(positionals).map((positional) => positional.toUpperCase());
    return new UsageError(`${typed}: no such flag; usage: faultline ${[name, ...names].join(' ')}`);
  }
  const whole = typed.replace(/^-(?=[^-]{2})/, '--');
  const meant = didYouMean(whole, flagNames(flags));
  return new UsageError(`unknown flag '${typed}' (see faultline ${name} --help)${meant}`);
}

/** With their dashes. */
export function flagNames(flags: Flags): readonly string[] {
  const names = Object.entries(flags).flatMap(([name, { alias = '' }]) => [name, alias]);
  return [...names, 'help', 'help-all', 'version']
    .filter((name) => name.length > 1)
    .map((name) => `--${name}`);
}

/** For an extra argument that belongs to the value before it: `--time-limit 90 s`, `--nodes 5 nodes`. */
function valueMeant(argv: readonly string[], stray: string): string {
  const at = argv.findIndex((arg, i) => arg === stray && /^--[a-z]/.test(argv[i - 2] ?? ''));
  const [flag = '', value = ''] = argv.slice(Math.max(0, at - 2), Math.max(0, at));
  if (at < 0 || value.startsWith('-')) return '';
  if (flag.replace(/s$/, '') === `--${stray.replace(/s$/, '')}`) return `; did you mean '${flag} ${value}'?`;
  if (flag === '--nemesis') return `; did you mean '${flag} ${value.replace(/,$/, '')},${stray}'?`;
  return /^\d+$/.test(value) && isDuration(`${value} ${stray}`)
    ? `; did you mean '${flag} ${value}${stray}'?`
    : '';
}

function refuseWrongValues(
  { name: command, positionals, flags }: Syntax,
  values: ReadonlyMap<string, unknown>,
) {
  for (const [name, { missing, choices, conflicts }] of Object.entries({
    ...positionals,
    ...flags,
  })) {
    const value = values.get(name);
    if (value === undefined && missing !== undefined) throw new UsageError(`${command}: ${missing}`);
    if (typeof value === 'string' && choices?.includes(value) === false)
      throw unknownName(name in positionals ? command : `--${name}`, value, choices);
    const other = conflicts?.find((each) => value !== undefined && values.has(each));
    if (other !== undefined) throw new UsageError(`--${name} and --${other} cannot be used together`);
  }
}
