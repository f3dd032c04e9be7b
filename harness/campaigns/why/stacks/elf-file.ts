// Reads what symbolization needs from a 64-bit little-endian ELF file. Its methods throw RangeError if it is damaged. Pure.

interface Section {
  /** Its position among the names of the sections. */
  readonly name: number;
  readonly type: number;
  readonly address: number;
  readonly offset: number;
  readonly size: number;
  readonly link: number;
}

const header = { machine: 18, entryPoint: 24, sections: 40, sectionCount: 60, sectionNames: 62 };
const sectionHeader = { bytes: 64, type: 4, address: 16, offset: 24, size: 32, link: 40 };
const symbol = { bytes: 24, info: 4, section: 6, value: 8, size: 16 };
const relocation = { bytes: 24, type: 8, addend: 16 };
const sectionTypes = { symbols: 2, relocations: 4, withoutContent: 8 };
const arm64Machine = 183;
const functionSymbol = 2;
/** A symbol has its type in the low bits of `info`. */
const symbolTypeMask = 0xf;
const undefinedSection = 0;
/** `R_X86_64_RELATIVE` and `R_AARCH64_RELATIVE`. Neither architecture uses the number of the other. */
const relativeRelocations = [8, 1027];

export class ElfFile {
  readonly bytes: Buffer;
  readonly entryPoint: number;
  /** The size of the shortest instruction. */
  readonly instructionBytes: number;
  readonly #sections: readonly Section[];

  constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.entryPoint = this.word(header.entryPoint);
    this.instructionBytes = bytes.readUInt16LE(header.machine) === arm64Machine ? 4 : 1;
    const headerAt = (index: number): number => this.word(header.sections) + index * sectionHeader.bytes;
    this.#sections = Array.from({ length: bytes.readUInt16LE(header.sectionCount) }, (_, index) => {
      const at = headerAt(index);
      return {
        name: bytes.readUInt32LE(at),
        type: bytes.readUInt32LE(at + sectionHeader.type),
        address: this.word(at + sectionHeader.address),
        offset: this.word(at + sectionHeader.offset),
        size: this.word(at + sectionHeader.size),
        link: bytes.readUInt32LE(at + sectionHeader.link),
      };
    });
  }

  word(offset: number): number {
    return Number(this.bytes.readBigUInt64LE(offset));
  }

  text(offset: number): string {
    return this.bytes.toString('utf8', offset, this.bytes.indexOf(0, offset));
  }

  hasSection(wanted: string): boolean {
    const names = this.#sections[this.bytes.readUInt16LE(header.sectionNames)];
    return (
      names !== undefined && this.#sections.some(({ name }) => this.text(names.offset + name) === wanted)
    );
  }

  /** The position in the file of what is loaded at this address. */
  offsetOf(address: number): number | undefined {
    const section = this.#loaded().find(
      (each) => address >= each.address && address < each.address + each.size,
    );
    return section && section.offset + address - section.address;
  }

  addressOf(offset: number): number | undefined {
    const section = this.#loaded().find((each) => offset >= each.offset && offset < each.offset + each.size);
    return section && section.address + offset - section.offset;
  }

  /** Fills in the pointers of a position-independent executable, as the loader would at address 0. */
  relocate(): void {
    for (const { offset, size } of this.#loaded().filter(({ type }) => type === sectionTypes.relocations)) {
      for (let at = offset; at < offset + size; at += relocation.bytes) {
        if (!relativeRelocations.includes(this.bytes.readUInt32LE(at + relocation.type))) continue;
        const target = this.offsetOf(this.word(at));
        if (target !== undefined)
          this.bytes.copy(this.bytes, target, at + relocation.addend, at + relocation.bytes);
      }
    }
  }

  /** Empty if the file is stripped. */
  functions(): readonly { readonly name: string; readonly address: number }[] {
    const table = this.#sections.find(({ type }) => type === sectionTypes.symbols);
    const names = this.#sections[table?.link ?? -1];
    if (table === undefined || names === undefined) return [];
    return Array.from(
      { length: table.size / symbol.bytes },
      (_, index) => table.offset + index * symbol.bytes,
    )
      .filter((at) => (this.bytes.readUInt8(at + symbol.info) & symbolTypeMask) === functionSymbol)
      .filter(
        (at) =>
          this.bytes.readUInt16LE(at + symbol.section) !== undefinedSection &&
          this.word(at + symbol.size) > 0,
      )
      .map((at) => ({
        name: this.text(names.offset + this.bytes.readUInt32LE(at)),
        address: this.word(at + symbol.value),
      }));
  }

  #loaded(): readonly Section[] {
    return this.#sections.filter(({ address, type }) => address > 0 && type !== sectionTypes.withoutContent);
  }
}
