// Reads one MessagePack value from a stream. The library cannot wait for more bytes without a promise, so the value is measured first.

import type { Decoder } from '@msgpack/msgpack';
import type { Input, Reading } from '../../input.ts';
import { library } from '../../libraries.ts';
import { maxNesting, tooDeep, UnreadableError } from '../../payload.ts';

/** What follows a value's first byte: a length, then some fixed bytes, and then as many units as the length says. */
type Layout = readonly [lengthBytes: number, fixedBytes: number, unit: 'byte' | 'value' | 'pair'];

const fixed = (...sizes: number[]): Layout[] => sizes.map((size) => [0, size, 'byte']);
const sized = (fixedBytes: number): Layout[] => [1, 2, 4].map((size) => [size, fixedBytes, 'byte']);
const counted = (unit: Layout[2]): Layout[] => [2, 4].map((size) => [size, 0, unit]);

/** For the first bytes from 0xc0 to 0xdf. */
const layouts: readonly Layout[] = [
  ...fixed(0, 0, 0, 0), // nil, an unused byte, false and true
  ...sized(0), // bin
  ...sized(1), // ext
  ...fixed(4, 8), // float
  ...fixed(1, 2, 4, 8), // uint
  ...fixed(1, 2, 4, 8), // int
  ...fixed(2, 3, 5, 9, 17), // fixext
  ...sized(0), // str
  ...counted('value'), // array
  ...counted('pair'), // map
];

let decoder: Decoder | undefined;

/** Strings are returned as bytes, since Go's codec sends bytes as strings. Extensions, such as times, are null. */
export function* readValue(input: Input): Reading<unknown> {
  const bytes = yield* input.take(yield* measureValue(input));
  decoder ??= new (library('msgpack').Decoder)({
    rawStrings: true,
    extensionCodec: { decode: () => null, tryToEncode: () => null },
  });
  return decoder.decode(bytes);
}

function* measureValue(input: Input): Reading<number> {
  let bytes = yield* input.peek(1);
  let size = 0;
  /** For each open array or map, how many values it still has. */
  const open = [1];
  for (let left = open.pop(); left !== undefined; left = open.pop()) {
    if (left === 0) continue;
    if (open.push(left - 1) > maxNesting) throw new UnreadableError(tooDeep);
    if (bytes.length <= size) bytes = yield* input.peek(size + 1);
    const first = bytes[size++] as number;
    if (first < 0x80 || first >= 0xe0) continue;
    const [lengthBytes, fixedBytes, unit] =
      first < 0xc0 ? shortLayout(first) : (layouts[first - 0xc0] as Layout);
    if (bytes.length < size + lengthBytes) bytes = yield* input.peek(size + lengthBytes);
    const length = lengthBytes > 0 ? bytes.readUIntBE(size, lengthBytes) : shortLength(first);
    size += lengthBytes + fixedBytes;
    if (unit === 'byte') size += length;
    else open.push(unit === 'pair' ? 2 * length : length);
  }
  return size;
}

/** Short maps, arrays and strings have their length in the first byte. */
function shortLayout(first: number): Layout {
  if (first < 0x90) return [0, 0, 'pair'];
  return [0, 0, first < 0xa0 ? 'value' : 'byte'];
}

function shortLength(first: number): number {
  if (first >= 0xc0) return 0;
  return first & (first < 0xa0 ? 0x0f : 0x1f);
}
