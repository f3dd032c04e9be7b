// Converts an op of another tool from its parsed fields. A missing required field is an error; unknown fields are kept in `ext`.

import { fieldError, foundOf } from '../../history/json-lines/operation-json.ts';
import { keyText } from '../../history/key-text.ts';
import { maxProcess, type Op, type OpType } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { processNameOf } from '../table/table-columns.ts';
import { type CodeStyle, importError, importValue } from './imported-value.ts';

/** An op with the index, time and process of the file. */
export type ImportedOperation = Omit<Op, 'index' | 'time' | 'process' | 'ext'> & {
  readonly index?: number | undefined;
  time?: Json | undefined;
  /** A process number, or a name; empty if the file has none. */
  process: number | string;
  ext?: { readonly [field: string]: Json };
};

/** Names of additional fields, so that a converted history reads back equal. */
export const marks = {
  /** On the first op: whether values are pairs of key and value. */
  keyed: 'faultline/keyed',
  /** On the first op: what the file that was converted left open. */
  source: 'faultline/source',
  found: 'faultline/found',
  /** The type of a nemesis op, for which Jepsen has only info. */
  type: 'faultline/type',
  /** On a transaction op: its micro-operation functions are strings, not keywords. */
  strings: 'faultline/strings',
  /** In `ext` of the first client op: `sessions` if only per-process order is known. */
  order: 'faultline/order',
  /** In `ext`: the name of a process that is neither a client nor the nemesis. */
  process: 'faultline/process',
  /** In `ext`: the original error, if it has more than a code and a message. */
  error: 'faultline/error',
  /** In `ext`: a node whose name is not a string. */
  node: 'faultline/node',
  /** In `ext`: another tool's `found` field, which has a different meaning. */
  otherFound: 'faultline/other-found',
  /** In `ext`: the entries of an EDN op whose keys are not names. */
  fields: 'faultline/fields',
} as const;

/** A read-only map of fields. */
export interface Fields {
  get(name: string): Json | undefined;
  keys(): Iterable<string>;
}

const opFields = new Set(['index', 'time', 'type', 'process', 'f', 'key', 'value', 'node', 'error']);
const consumed = new Set<string>([marks.found, marks.type, marks.keyed, marks.source]);

/** Throws a FormatError. */
export function importOperation(fields: Fields, style: CodeStyle): ImportedOperation {
  const ext: [string, Json][] = [];
  const op: Writable<ImportedOperation> = {
    index: indexOf(fields.get('index')),
    time: fields.get('time'),
    type: typeOf(fields.get(marks.type) ?? fields.get('type')),
    process: processOf(processIn(fields)),
    f: textOf('f', fields.get('f'), 'a keyword or a string'),
  };
  const isNative = style === 'own';
  const key = fields.get('key') ?? null;
  if (key !== null) op.key = isNative && typeof key === 'string' ? key : keyText(key);
  const value = isNative ? fields.get('value') : importValue(fields.get('value') ?? null);
  if (value !== undefined) op.value = value;
  const node = fields.get('node') ?? null;
  if (typeof node === 'string') op.node = node;
  else if (node !== null) ext.push([marks.node, node]);
  const error = fields.get('error') ?? null;
  if (error !== null) {
    const read = importError(error, style);
    op.error = read.error;
    if (!read.isExact) ext.push([marks.error, error]);
  }
  // A boolean says whether a read found its key.
  const hasOwnFound = isNative && typeof fields.get('found') !== 'boolean';
  const found = fields.get(hasOwnFound ? 'found' : marks.found);
  if (found !== undefined) op.found = foundOf(found);
  for (const name of fields.keys()) {
    if (opFields.has(name) || consumed.has(name) || (hasOwnFound && name === 'found')) continue;
    // Another tool's `found` field has a different meaning, so it is renamed.
    ext.push([name === 'found' ? marks.otherFound : name, fields.get(name) as Json]);
  }
  // An assignment would set the prototype for a field named __proto__.
  if (ext.length > 0) op.ext = Object.fromEntries(ext);
  return op;
}

type Writable<T> = { -readonly [Member in keyof T]: T[Member] };

/** Jepsen writes the types without a colon in JSON. Other tools keep the colon or use capitals. */
function typeOf(type: Json | undefined): OpType {
  if (type === 'invoke' || type === 'ok' || type === 'fail' || type === 'info') return type;
  const name = typeof type === 'string' ? type.replace(/^:/, '').toLowerCase() : undefined;
  if (name === 'invoke' || name === 'ok' || name === 'fail' || name === 'info') return name;
  throw fieldError('type', type ?? undefined, 'invoke, ok, fail or info');
}

/** Other tools call the field `client`, `thread` and so on. */
export function processIn(fields: Fields): Json | undefined {
  const process = fields.get('process') ?? null;
  if (process !== null) return process;
  const other = processNameOf([...fields.keys()]);
  return other === undefined ? undefined : fields.get(other);
}

function processOf(process: Json | undefined): number | string {
  if (process === undefined || process === null) return '';
  if (typeof process === 'string') return process.replace(/^:/, '');
  if (typeof process === 'number' && Number.isInteger(process) && process >= 0) {
    // Larger numbers, such as thread ids, are treated as names.
    return process <= maxProcess ? process : String(process);
  }
  throw fieldError('process', process, 'a non-negative integer or a name');
}

function textOf(field: string, value: Json | undefined, allowed: string): string {
  if (typeof value === 'string') return value;
  throw fieldError(field, value ?? undefined, allowed);
}

/** Jepsen writes nil or -1 for a missing index. */
function indexOf(index: Json | undefined): number | undefined {
  if (index === undefined || index === null || index === -1) return undefined;
  if (typeof index === 'number' && Number.isSafeInteger(index) && index >= 0) return index;
  throw fieldError('index', index, 'a non-negative integer, or no index');
}
