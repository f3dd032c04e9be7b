// Go's table of functions and lines (pclntab), which even stripped executables have. The layouts follow
// runtime/symtab.go. Pure.

import { firstIndex } from '../../../../checkers/first-index.ts';
import type { ElfFile } from './elf-file.ts';

export interface GoFunction {
  readonly name: string;
  readonly address: number;
  /** The position in the file of its fields after the address. */
  readonly fields: number;
}

export interface GoPosition {
  readonly function: string;
  readonly file: string;
  readonly line: number;
}

interface Layout {
  readonly magic: number;
  /** Whether functions have 32-bit offsets from the start of the code, instead of addresses. */
  readonly isRelative: boolean;
  /** Whether the table is in parts, to which the module points. */
  readonly hasParts: boolean;
  /** `tables`: where a function's variable part begins. The others describe one inlined call. */
  readonly inlining?: { tables: number; size: number; name: number; parent: number };
}

/** Go 1.20 and later, 1.18, 1.16 and 1.2. */
const layouts: readonly Layout[] = [
  {
    magic: 0xf1,
    isRelative: true,
    hasParts: true,
    inlining: { tables: 40, size: 16, name: 4, parent: 8 },
  },
  {
    magic: 0xf0,
    isRelative: true,
    hasParts: true,
    inlining: { tables: 36, size: 20, name: 12, parent: 16 },
  },
  { magic: 0xfa, isRelative: false, hasParts: true },
  { magic: 0xfb, isRelative: false, hasParts: false },
];

/** Positions in the file, except for the last two, which are addresses. */
interface Parts {
  readonly names: number;
  readonly units: number;
  readonly files: number;
  readonly values: number;
  /** The sorted list of functions, and what its offsets are relative to. */
  readonly index: number;
  readonly functions: number;
  readonly code: number;
  /** The words of the module, one of which (`gofunc`) inline trees are relative to. Go versions move it without a new magic number. */
  readonly treeBases: readonly number[];
}

const wordSize = 8;
/** Words of the module (`moduledata`) that point to the table's parts, and to the code. */
const moduleWords = { names: 1, units: 4, files: 7, values: 10, functions: 13, firstFunction: 20, code: 22 };
const functionFields = { name: 0, files: 16, lines: 20, tableCount: 24, unit: 28 };
const inlineIndexTable = 2;
const inlineTreeData = 3;
const maxInlineDepth = 50;
const maxModuleWords = 64;
const sampledTrees = 64;

export class GoTable {
  readonly functions: readonly GoFunction[];
  readonly #elf: ElfFile;
  readonly #layout: Layout;
  readonly #parts: Parts;
  readonly #treeBase: number | undefined;

  /** Undefined if the file has no table in a known layout. */
  static find(elf: ElfFile): GoTable | undefined {
    elf.relocate();
    for (const layout of layouts) {
      const start = Buffer.from([layout.magic, 0xff, 0xff, 0xff, 0, 0, elf.instructionBytes, wordSize]);
      for (let at = elf.bytes.indexOf(start); at !== -1; at = elf.bytes.indexOf(start, at + 1)) {
        const parts = layout.hasParts ? partsOf(elf, layout, at) : partsOfOldTable(elf, at);
        if (parts !== undefined) return new GoTable(elf, layout, parts, elf.word(at + wordSize));
      }
    }
    return undefined;
  }

  private constructor(elf: ElfFile, layout: Layout, parts: Parts, count: number) {
    this.#elf = elf;
    this.#layout = layout;
    this.#parts = parts;
    const { index: table, functions, names, code } = parts;
    const size = layout.isRelative ? 4 : wordSize;
    const read = (at: number): number => (layout.isRelative ? elf.bytes.readUInt32LE(at) : elf.word(at));
    this.functions = Array.from({ length: count }, (_, index) => {
      const fields = functions + read(table + (2 * index + 1) * size) + size;
      const name = elf.text(names + this.#number(fields + functionFields.name));
      return { name, address: code + read(table + 2 * index * size), fields };
    });
    this.#treeBase = this.#findTreeBase();
  }

  get lacksInlinedCalls(): boolean {
    return this.#layout.inlining !== undefined && this.#treeBase === undefined;
  }

  /** The calls at this address, innermost first: more than one if functions were inlined. Empty if they are unknown. */
  positionsAt(address: number): readonly GoPosition[] {
    const outer = this.#functionAt(address);
    if (outer === undefined) return [];
    const positions: GoPosition[] = [];
    let at = address;
    for (let index = this.#inlineIndexAt(outer, at); index >= 0; index = this.#inlineIndexAt(outer, at)) {
      const call = this.#inlinedCall(outer, index, this.#treeBase);
      if (call === undefined || positions.length === maxInlineDepth) return [];
      positions.push({ function: call.name, ...this.#lineAt(outer, at) });
      at = call.parent;
    }
    const position = { function: outer.name, ...this.#lineAt(outer, at) };
    return position.line < 0 ? [] : [...positions, position];
  }

  fileOf(each: GoFunction): string {
    return this.#lineAt(each, each.address).file;
  }

  #functionAt(address: number): GoFunction | undefined {
    const { functions } = this;
    return functions[firstIndex(functions.length, (i) => (functions[i] as GoFunction).address > address) - 1];
  }

  #lineAt({ address: entry, fields }: GoFunction, address: number): Pick<GoPosition, 'file' | 'line'> {
    const index = this.#valueAt(this.#number(fields + functionFields.files), address - entry);
    const line = this.#valueAt(this.#number(fields + functionFields.lines), address - entry);
    const unit = this.#layout.hasParts ? this.#number(fields + functionFields.unit) : 0;
    const name = index < 0 ? -1 : this.#number(this.#parts.units + 4 * (unit + index));
    return { file: name < 0 ? '' : this.#elf.text(this.#parts.files + name), line };
  }

  /** The base with which the first inlined call of every sampled function makes sense. */
  #findTreeBase(): number | undefined {
    const sample = this.functions
      .filter((each) => this.#inlineTables(each) !== undefined)
      .slice(-sampledTrees);
    return this.#parts.treeBases.find((base) => {
      const names = sample.map((each) => this.#inlinedCall(each, 0, base)?.name);
      // Zeroed memory would name the same function every time.
      return !names.includes(undefined) && new Set(names).size > 1;
    });
  }

  /** Undefined if nothing was inlined into the function. */
  #inlineTables({ fields }: GoFunction): { indexes: number; tree: number } | undefined {
    const { inlining } = this.#layout;
    const tableCount = this.#number(fields + functionFields.tableCount);
    if (inlining === undefined || tableCount <= inlineIndexTable) return undefined;
    const tables = fields + inlining.tables;
    const indexes = this.#number(tables + 4 * inlineIndexTable);
    return indexes === 0
      ? undefined
      : { indexes, tree: this.#number(tables + 4 * (tableCount + inlineTreeData)) };
  }

  /** -1 if the code at this address was not inlined. */
  #inlineIndexAt(outer: GoFunction, address: number): number {
    return this.#valueAt(this.#inlineTables(outer)?.indexes ?? 0, address - outer.address);
  }

  /** Undefined unless the record has the start of a name, and a caller that precedes it in the same tree. */
  #inlinedCall(
    outer: GoFunction,
    index: number,
    base: number | undefined,
  ): { name: string; parent: number } | undefined {
    const [{ inlining }, tables] = [this.#layout, this.#inlineTables(outer)];
    if (inlining === undefined || tables === undefined || base === undefined) return undefined;
    const call = this.#elf.offsetOf(base + tables.tree + index * inlining.size);
    if (call === undefined || call + inlining.size > this.#elf.bytes.length) return undefined;
    const { names, units } = this.#parts;
    const name = names + this.#number(call + inlining.name);
    const parent = outer.address + this.#number(call + inlining.parent);
    const isName = name === names || (name > names && name < units && this.#elf.bytes[name - 1] === 0);
    const isCaller = this.#functionAt(parent) === outer && this.#inlineIndexAt(outer, parent) < index;
    return isName && isCaller ? { name: this.#elf.text(name), parent } : undefined;
  }

  /** Decodes a table of (change of value, length of code) pairs. -1 if it does not cover the offset. */
  #valueAt(table: number, codeOffset: number): number {
    if (table === 0) return -1;
    let at = this.#parts.values + table;
    const readVarint = (): number => {
      for (let [value, shift] = [0, 0]; ; shift += 7) {
        const byte = this.#elf.bytes.readUInt8(at++);
        value |= (byte & 0x7f) << shift;
        if (byte < 0x80) return value;
      }
    };
    for (let [value, end] = [-1, 0]; ;) {
      const zigzag = readVarint();
      if (zigzag === 0 && end > 0) return -1;
      value += (zigzag >>> 1) ^ -(zigzag & 1);
      end += readVarint() * this.#elf.instructionBytes;
      if (codeOffset < end) return value;
    }
  }

  #number(offset: number): number {
    return this.#elf.bytes.readInt32LE(offset);
  }
}

/** The module begins with pointers to the table's header and to its names. */
function partsOf(elf: ElfFile, { isRelative }: Layout, header: number): Parts | undefined {
  const address = elf.addressOf(header);
  if (address === undefined) return undefined;
  const namesOffset = elf.word(header + wordSize * (isRelative ? 4 : 3));
  const module = elf.bytes.indexOf(
    Buffer.from(BigUint64Array.from([address, address + namesOffset], BigInt).buffer),
  );
  if (module === -1) return undefined;
  const pointer = (word: number): number => elf.word(module + wordSize * word);
  const part = (word: number): number => elf.offsetOf(pointer(word)) ?? -1;
  const index = part(moduleWords.functions);
  if (index === -1) return undefined;
  const first = isRelative ? pointer(moduleWords.code) + elf.bytes.readUInt32LE(index) : elf.word(index);
  // The runtime checks this too. It fails if these words have moved.
  if (first !== pointer(moduleWords.firstFunction)) return undefined;
  return {
    names: part(moduleWords.names),
    units: part(moduleWords.units),
    files: part(moduleWords.files),
    values: part(moduleWords.values),
    index,
    functions: index,
    code: isRelative ? pointer(moduleWords.code) : 0,
    treeBases: Array.from({ length: maxModuleWords }, (_, word) => pointer(word)),
  };
}

/** All offsets count from the header. The list of functions ends with the offset of the list of files. */
function partsOfOldTable(elf: ElfFile, header: number): Parts | undefined {
  const index = header + 2 * wordSize;
  const end = index + (2 * elf.word(header + wordSize) + 1) * wordSize;
  if (end >= elf.bytes.length || elf.offsetOf(elf.word(index)) === undefined) return undefined;
  const units = header + elf.bytes.readUInt32LE(end);
  return {
    names: header,
    units,
    files: header,
    values: header,
    index,
    functions: header,
    code: 0,
    treeBases: [],
  };
}
