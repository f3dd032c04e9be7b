// Packs many similar JSON values into few bytes: member names and repeated values are stored once. It knows no message type, so a
// new member needs no change here. Pure.

import type { Bytes } from './bytes.ts';

/** Each value begins with an integer that holds one of these tags, and a number whose meaning depends on the tag. */
const tags = { integer: 0, interned: 1, text: 2, json: 3, array: 4, object: 5 } as const;
const tagCount = 8;
const maxInteger = 2 ** 48;
const maxInternedValues = 2_000;
const maxInternedLength = 1_000;

/** The member names of an object, in order. */
interface Shape {
  readonly number: number;
  readonly names: readonly string[];
  /** The shapes with one more member, by its name. */
  readonly longer: Map<string, Shape>;
}

export class Packer {
  readonly #uniqueMembers: readonly string[];
  readonly #interned: unknown[] = [];
  readonly #internedNumbers = new Map<unknown, number>();
  readonly #shapes: Shape[] = [];
  readonly #emptyShape = this.#addShape([]);

  /** The values of `uniqueMembers` seldom repeat, and would crowd out those that do. */
  constructor(uniqueMembers: readonly string[]) {
    this.#uniqueMembers = uniqueMembers;
  }

  pack(bytes: Bytes, value: unknown, member = ''): void {
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < maxInteger) {
      writeHead(bytes, tags.integer, value);
    } else if (Array.isArray(value)) {
      writeHead(bytes, tags.array, value.length);
      for (const item of value) this.pack(bytes, item);
    } else if (typeof value === 'object' && value !== null) {
      this.#packObject(bytes, value as Record<string, unknown>);
    } else {
      const number = this.#uniqueMembers.includes(member) ? undefined : this.#intern(value);
      if (number !== undefined) writeHead(bytes, tags.interned, number);
      else if (typeof value === 'string') writeText(bytes, tags.text, value);
      else writeText(bytes, tags.json, JSON.stringify(value));
    }
  }

  unpack(bytes: Bytes): unknown {
    const head = bytes.readInteger();
    const number = Math.floor(head / tagCount);
    switch (head & (tagCount - 1)) {
      case tags.integer:
        return number;
      case tags.interned:
        return this.#interned[number];
      case tags.text:
        return bytes.readText(number);
      case tags.json:
        return JSON.parse(bytes.readText(number));
      case tags.array: {
        const items: unknown[] = [];
        while (items.length < number) items.push(this.unpack(bytes));
        return items;
      }
      default: {
        const object: Record<string, unknown> = {};
        for (const name of (this.#shapes[number] as Shape).names) object[name] = this.unpack(bytes);
        return object;
      }
    }
  }

  #packObject(bytes: Bytes, object: Readonly<Record<string, unknown>>): void {
    let shape = this.#emptyShape;
    for (const name in object)
      if (object[name] !== undefined) shape = shape.longer.get(name) ?? this.#extend(shape, name);
    writeHead(bytes, tags.object, shape.number);
    for (const name of shape.names) this.pack(bytes, object[name], name);
  }

  #extend(shape: Shape, name: string): Shape {
    const longer = this.#addShape([...shape.names, name]);
    shape.longer.set(name, longer);
    return longer;
  }

  #addShape(names: readonly string[]): Shape {
    const shape: Shape = { number: this.#shapes.length, names, longer: new Map() };
    this.#shapes.push(shape);
    return shape;
  }

  /** Undefined if there is no room for the value. */
  #intern(value: unknown): number | undefined {
    const known = this.#internedNumbers.get(value);
    if (known !== undefined) return known;
    if (this.#interned.length >= maxInternedValues || String(value).length > maxInternedLength)
      return undefined;
    this.#internedNumbers.set(value, this.#interned.length);
    return this.#interned.push(value) - 1;
  }
}

function writeHead(bytes: Bytes, tag: number, number: number): void {
  bytes.writeInteger(number * tagCount + tag);
}

function writeText(bytes: Bytes, tag: number, text: string): void {
  writeHead(bytes, tag, text.length);
  bytes.writeText(text);
}
