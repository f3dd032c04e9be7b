// Writes an op as a line of JSON, and reads its `found` field.

import { canonicalJson, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { FormatError } from '../history-file-error.ts';
import { isOpField, type Op, type OpError } from '../operation.ts';

/**
 * The line without its newline. Throws a TypeError for values that are not JSON, and for an `ext` with the name of an op's field,
 * since such a line would read back as another op.
 */
export function formatOp(op: Op): string {
  let line = `{"index":${canonicalJson(op.index)},"type":"${op.type}","process":${canonicalJson(op.process)},"f":${JSON.stringify(op.f)}`;
  if (op.key !== undefined) line += `,"key":${JSON.stringify(op.key)}`;
  if (op.value !== undefined) line += `,"value":${canonicalJson(op.value)}`;
  if (op.node !== undefined) line += `,"node":${JSON.stringify(op.node)}`;
  line += `,"time":${canonicalJson(op.time)}`;
  if (op.error !== undefined) line += `,"error":${errorText(op.error)}`;
  if (op.found !== undefined) line += `,"found":${canonicalJson(op.found)}`;
  for (const [name, value] of Object.entries(op.ext ?? {})) {
    if (isOpField(name)) throw new TypeError(`ext must not have the field ${name}`);
    line += `,${JSON.stringify(name)}:${canonicalJson(value)}`;
  }
  return `${line}}`;
}

function errorText({ code, message }: OpError): string {
  const rest = message === undefined ? '' : `,"message":${JSON.stringify(message)}`;
  return `{"code":${JSON.stringify(code)}${rest}}`;
}

type Members = { readonly [name: string]: Json };

/** Parses an op's `found` field. Throws a FormatError. */
export function foundOf(found: Json): { readonly value?: Json } {
  const members = exactMembers(found, ['value']);
  if (members === undefined)
    throw fieldError('found', found, '{"value": what was seen}, or {} for an absent key');
  return members['value'] === undefined ? {} : { value: members['value'] };
}

/** The members of an object, or undefined if it has any that are not in `names`. */
function exactMembers(value: Json, names: readonly string[]): Partial<Members> | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const entries = Object.entries(value);
  return entries.every(([name]) => names.includes(name)) ? Object.fromEntries(entries) : undefined;
}

/** `found` is absent if the field is missing. */
export function fieldError(field: string, found: Json | undefined, allowed: string): FormatError {
  if (found === undefined) return new FormatError(`${field} is missing; expected ${allowed}`);
  return new FormatError(`${field} is ${bare(JSON.stringify(found))}; expected ${allowed}`);
}
