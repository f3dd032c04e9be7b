// Parses one line printed by Jepsen: process, type, function, value and an error, separated by tabs or spaces.

import { FormatError } from '../../history/history-file-error.ts';
import { type Json, maxNesting } from '../../json.ts';
import { isKeywordText } from '../edn/edn-names.ts';
import { EdnReader, readEdn } from '../edn/read-edn.ts';
import type { Fields } from '../rules/imported-operation.ts';

export interface LogLine {
  /** The logger's prefix before the op. */
  readonly prefix: string;
  readonly process: string;
  readonly type: string;
  readonly f: string;
  /** Value and error; empty if the line ends before them. */
  readonly rest: string;
}

export const maxPrefixLength = 300;

/**
 * The namespace that logs operations depends on the Jepsen version, and the text after it on the log layout.
 * Some versions add the time as `[ 1350999542 ]`.
 */
const logger = String.raw`\s*|[^\n]{0,${maxPrefixLength}}?\bj(?:epsen)?\.(?:util|print)(?: -|:)?\s+(?:\[ \d{1,20} \] )?`;
/** Other layouts leave out the name of the logger. */
const unnamedLogger = String.raw`(?:[^{}"#;(\n]|\{GMT\}){0,${maxPrefixLength}}?[\s\]:]`;
export const maxFunctionLength = 200;
const rest = String.raw`\s+:(invoke|ok|fail|info)\s+:([^\s,;"()[\]{}]{1,${maxFunctionLength}})(?:\s+(\S[^\n]*))?$`;
const opPatterns = [
  new RegExp(String.raw`^(${logger})(\d{1,12}|:?[a-z][\w.-]{0,50})${rest}`, 'i'),
  new RegExp(String.raw`^(${unnamedLogger})(\d{1,12}|:?nemesis)${rest}`, 'i'),
];
const beginningPattern = new RegExp(String.raw`^(${logger})\d{1,12}\s+:`);

/** Whether the line is a JSON log record, as Jepsen writes with `:logging-json?`. */
export function isJsonLog(line: string): boolean {
  return /^\{.*"logger_name":\s*"jepsen\./.test(line);
}

/**
 * Converts a JSON log record to a plain log line. Truncated records and other lines are returned unchanged.
 */
export function plainLine(line: string): string {
  if (!isJsonLog(line)) return line;
  try {
    const fields = JSON.parse(line) as { readonly [name: string]: unknown };
    const [message] = String(fields.message).split('\n');
    return `${String(fields['@timestamp'])} ${String(fields.logger_name)}: ${message}`;
  } catch {
    return line;
  }
}

/** Undefined for a line without an op. */
export function logLineOf(line: string): LogLine | undefined {
  for (const pattern of opPatterns) {
    const match = pattern.exec(line);
    if (match === null) continue;
    const [, prefix = '', process = '', type = '', f = '', rest = ''] = match;
    return { prefix, process, type, f, rest };
  }
  return undefined;
}

/** The logger's prefix if the line begins like a client op. Such a line must not be skipped. */
export function prefixOfOp(line: string): string | undefined {
  return beginningPattern.exec(line)?.[1];
}

/** The fields of an op. Throws a FormatError if the value of a client op cannot be read. */
export function fieldsOf({ process, type, f, rest }: LogLine, time: Json = null): Fields {
  const isClient = /^\d/.test(process);
  const { value, error } = isClient ? valueAndError(rest) : nemesisValue(rest);
  // For fail and info, older versions of Jepsen print the error in place of the value.
  const isError =
    isClient &&
    error === undefined &&
    /^(?:fail|info)$/i.test(type) &&
    typeof value === 'string' &&
    isKeywordText(value);
  return new Map<string, Json>([
    ['process', isClient ? Number(process) : process],
    ['type', type],
    ['f', f],
    ['time', time],
    [isError ? 'error' : 'value', value],
    ...(error === undefined ? [] : [['error', error] as const]),
  ]);
}

/** The value is EDN, and the error is any text. */
function valueAndError(rest: string): { readonly value: Json; readonly error?: Json | undefined } {
  const reader = new EdnReader(rest, maxNesting + 2);
  const value = reader.next();
  if (value === undefined) {
    const place = { line: 1, column: rest.length + 1 };
    throw new FormatError('the value is missing; use nil if there is none', place);
  }
  const text = rest.slice(reader.at).trim();
  return { value, error: text === '' ? undefined : errorOf(text) };
}

function errorOf(text: string): Json {
  try {
    const [form, ...others] = readEdn(text, maxNesting);
    return form === undefined || others.length > 0 ? text : form;
  } catch (error) {
    if (error instanceof FormatError) return text;
    throw error;
  }
}

/** The value of a nemesis op may be any text. */
function nemesisValue(rest: string): { readonly value: Json; readonly error?: undefined } {
  try {
    const forms = readEdn(rest, maxNesting);
    return { value: forms.length > 1 ? rest : (forms[0] ?? null) };
  } catch (error) {
    if (error instanceof FormatError) return { value: rest };
    throw error;
  }
}
