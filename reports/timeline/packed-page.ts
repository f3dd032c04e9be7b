// Packs a page's data as bytes: JSON, then the columns, each in the smallest type that holds its numbers. The
// page's script can then load a million operations without parsing them.

import type { Column, OperationColumns, PageData } from './operations.ts';

const columnTypes = [Uint8Array, Uint16Array, Int32Array, Float64Array] as const;
/** A typed array must start at a multiple of its element size. */
const alignment = 8;

interface PackedColumn {
  readonly name: string;
  /** The position in `columnTypes`. */
  readonly type: number;
  readonly length: number;
}

export function packPage({ columns, ...others }: PageData): Uint8Array<ArrayBuffer> {
  const packed = Object.entries(columns).map(([name, column]: [string, Column]) => {
    const type = smallestType(column);
    return { name, type, numbers: new (columnTypes[type] ?? Float64Array)(column) };
  });
  const listed = packed.map(({ name, type, numbers }) => ({ name, type, length: numbers.length }));
  const header = new TextEncoder().encode(JSON.stringify({ ...others, columns: listed }));
  const parts = [
    new Uint8Array(Float64Array.of(header.length).buffer),
    header,
    ...packed.map(({ numbers }) => new Uint8Array(numbers.buffer)),
  ];
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + aligned(part.length), 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += aligned(part.length);
  }
  return bytes;
}

export function unpackPage(bytes: ArrayBuffer): PageData {
  const [length = 0] = new Float64Array(bytes, 0, 1);
  const header = new TextDecoder().decode(new Uint8Array(bytes, alignment, length));
  const { columns, ...others } = JSON.parse(header) as Omit<PageData, 'columns'> & {
    readonly columns: readonly PackedColumn[];
  };
  let at = alignment + aligned(length);
  const unpacked = columns.map((column) => {
    const numbers = new (columnTypes[column.type] ?? Float64Array)(bytes, at, column.length);
    at += aligned(numbers.byteLength);
    return [column.name, numbers];
  });
  return { ...others, columns: Object.fromEntries(unpacked) as OperationColumns };
}

function smallestType(column: Column): number {
  let [min, max] = [0, 0];
  for (const number of column) {
    if (number < min) min = number;
    if (number > max) max = number;
  }
  if (min < 0) return min >= -(2 ** 31) && max < 2 ** 31 ? 2 : 3;
  return max < 2 ** 8 ? 0 : max < 2 ** 16 ? 1 : max < 2 ** 31 ? 2 : 3;
}

function aligned(length: number): number {
  return Math.ceil(length / alignment) * alignment;
}
