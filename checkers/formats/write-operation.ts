// Writes an op in the formats of other tools. Fields that those do not have get names with the prefix `faultline/`, so that the
// op reads back equal. This module must not import history.ts, because report pages bundle it.

import { keyOf } from '../history/key-text.ts';
import type { Op } from '../history/operation.ts';
import { canonicalJson, type Json } from '../json.ts';
import { isKeywordText } from './edn/edn-names.ts';
import { ednText, stringText } from './edn/write-edn.ts';
import { marks } from './rules/imported-operation.ts';
import { type CodeStyle, exportError, exportValue } from './rules/imported-value.ts';
import { plainMicroOps } from './rules/micro-operations.ts';

/** The op as a line of EDN, without the newline. `keyed`: every client op of the history has a key. */
export function ednOpLine(op: Op, keyed: boolean): string {
  return ednLine(fieldsOf(op, keyed, 'keyword'));
}

/** The op as a JSON object, for elle-cli. */
export function jsonOp(op: Op, keyed: boolean): string {
  return jsonObject(fieldsOf(op, keyed, 'string'));
}

type Field = readonly [name: string, value: Json];

const reserved = new Set<string>([marks.keyed, marks.found, marks.type, marks.strings]);

/** In the order in which Jepsen prints them. */
function fieldsOf(op: Op, keyed: boolean, style: CodeStyle): Field[] {
  const ext = op.ext ?? {};
  const isNemesis = op.process === 'nemesis';
  const isPaired = keyed && !isNemesis;
  const fields: Field[] = [
    ['index', op.index],
    ['time', op.time],
    // Jepsen records info at both ends of a nemesis call.
    ['type', isNemesis ? 'info' : op.type],
    ['process', ext[marks.process] ?? op.process],
    ['f', op.f],
    ...valueOf(op, isPaired, style),
  ];
  if (op.key !== undefined && !isPaired) fields.push(['key', keyOf(op.key)]);
  const node = op.node ?? ext[marks.node];
  if (node !== undefined) fields.push(['node', node]);
  if (op.error !== undefined) fields.push(['error', ext[marks.error] ?? exportError(op.error, style)]);
  if (op.found !== undefined) fields.push([marks.found, op.found]);
  if (isNemesis && op.type !== 'info') fields.push([marks.type, op.type]);
  if (op.index === 0) fields.push([marks.keyed, keyed]);
  for (const [name, value] of Object.entries(ext)) {
    if (reserved.has(name)) throw new TypeError(`ext must not have the field ${name}`);
    if (name === marks.process || name === marks.node || (name === marks.error && op.error !== undefined))
      continue;
    fields.push([name === marks.otherFound ? 'found' : name, value]);
  }
  return fields;
}

function valueOf(op: Op, isPaired: boolean, style: CodeStyle): Field[] {
  const value = joinKey(op, isPaired);
  if (style === 'keyword' || op.f !== 'txn') return [['value', value]];
  const plain = plainMicroOps(value);
  return plain === undefined
    ? [
        ['value', value],
        [marks.strings, true],
      ]
    : [['value', plain]];
}

/** The value as other tools write it: in a pair with the key if the history is keyed. */
function joinKey({ key, value }: Op, keyed: boolean): Json {
  const inner = exportValue(value);
  return keyed && key !== undefined ? [keyOf(key), inner] : inner;
}

function jsonObject(fields: readonly Field[]): string {
  return `{${fields.map(([name, value]) => `${JSON.stringify(name)}:${canonicalJson(value)}`).join(',')}}`;
}

/** Fields whose strings are written as keywords. */
const keywordFields = new Set<string>(['type', 'process', 'f', marks.type]);

function ednLine(fields: readonly Field[]): string {
  const entries = fields.map(([name, value]) => {
    if (name === marks.fields) return otherFields(value);
    return `${keywordOrString(name)} ${keywordFields.has(name) && typeof value === 'string' ? keywordOrString(value) : ednText(value)}`;
  });
  return `{${entries.join(', ')}}`;
}

/** A keyword if the name is valid as one, otherwise a string. */
function keywordOrString(name: string): string {
  return isKeywordText(`:${name}`) ? `:${name}` : stringText(name);
}

/** The entries of the original op whose keys were not names. */
function otherFields(value: Json): string {
  const text = ednText(value);
  return /^\{.+\}$/s.test(text) ? text.slice(1, -1) : `:${marks.fields} ${text}`;
}
