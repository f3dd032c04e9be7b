// Reads the values of one gob stream as JSON. The stream consists of blocks, each with its length, and a type's definition ends a
// block, even in the middle of a value. Pure.

import type { Json } from '../../../../checkers/json.ts';
import { RecentMap } from '../../../../checkers/raft/collections.ts';
import type { Input, Reading } from '../../input.ts';
import { maxNesting, type Obstacle, tooDeep, UnreadableError } from '../../payload.ts';
import { SizeBudget, sortedObject } from '../rpc-values.ts';
import { Cursor, numberSize } from './cursor.ts';
import { type Member, withPromotedFields } from './embedded.ts';
import {
  builtInTypes,
  definedType,
  definitionType,
  type MapType,
  minUserId,
  type StructType,
  type WireType,
  zeroOf,
} from './wire-types.ts';

export const maxTypes = 1_000;
const maxDefinitionBytes = 32 * 1024;

const tooManyTypes: Obstacle = { seen: `gob with more than ${maxTypes} types` };
const definitionTooLarge: Obstacle = {
  seen: `a gob type whose definition takes more than ${maxDefinitionBytes >> 10} KiB`,
};

/** Definitions by their bytes. They are most of what a store sends if it connects for each call. */
const knownDefinitions = new RecentMap<string, WireType>(200);
const maxKnownBytes = 1_024;

export interface Value {
  readonly json: Json;
  /** Only a struct has one. */
  readonly typeName: string | undefined;
}

interface Scope {
  readonly budget: SizeBudget;
  readonly depth: number;
  /**
   * A list may hold log entries, whose JSON must not depend on which node has encoded them. Two things do: the name in a struct's
   * definition, and marshaled bytes, which may hold a time zone or a map in any order.
   */
  readonly isInList: boolean;
}

function outermost(budget: SizeBudget): Scope {
  return { budget, depth: 0, isInList: false };
}

function inside(scope: Scope, isInList = scope.isInList): Scope {
  if (scope.depth === maxNesting) throw new UnreadableError(tooDeep);
  return { budget: scope.budget, depth: scope.depth + 1, isInList };
}

export class ValueReader {
  readonly #input: Input;
  readonly #types = new Map<number, WireType>();
  #block = new Cursor(Buffer.alloc(0));

  constructor(input: Input) {
    this.#input = input;
  }

  *next(): Reading<Value> {
    const budget = new SizeBudget();
    const type = yield* this.#announcedType(budget);
    const json = yield* this.#standalone(type, outermost(budget));
    if (this.#block.left > 0) throw new RangeError('a block is longer than its value');
    return { json, typeName: type.kind === 'struct' ? type.name : undefined };
  }

  /** Reads any definitions, and then the ID of the next value's type. */
  *#announcedType(budget: SizeBudget): Reading<WireType> {
    for (;;) {
      if (this.#block.left === 0) yield* this.#nextBlock();
      const { left } = this.#block;
      const id = Number(this.#block.signed());
      if (id >= 0) return this.#type(id);
      yield* this.#define(-id);
      budget.spend(left - this.#block.left);
      // An interface inside another has its blocks inside the outer block, so this is the length of the next one.
      if (this.#block.left > 0) this.#block.count();
    }
  }

  *#nextBlock(): Reading {
    const first = yield* this.#input.peek(1);
    const length = yield* this.#input.take(numberSize(first.readUInt8()));
    this.#block = new Cursor(yield* this.#input.take(new Cursor(length).count()));
  }

  /** A sender that makes a new encoder for each value defines its types again. */
  *#define(id: number): Reading {
    if (id < minUserId) throw new RangeError('a built-in type is redefined');
    this.#types.set(id, yield* this.#definition());
    if (this.#types.size > maxTypes) throw new UnreadableError(tooManyTypes);
  }

  *#definition(): Reading<WireType> {
    const bytes = this.#block.left <= maxKnownBytes ? this.#block.peekRest() : undefined;
    const known = bytes === undefined ? undefined : knownDefinitions.get(bytes);
    if (known !== undefined) {
      this.#block.skipRest();
      return known;
    }
    const scope = outermost(new SizeBudget(maxDefinitionBytes, definitionTooLarge));
    const type = definedType(yield* this.#struct(definitionType, scope));
    if (bytes !== undefined && this.#block.left === 0) knownDefinitions.set(bytes, type);
    return type;
  }

  #type(id: number): WireType {
    const type = builtInTypes.get(id) ?? this.#types.get(id);
    if (type === undefined) throw new RangeError('a type is not defined');
    return type;
  }

  #standalone(type: WireType, scope: Scope): Reading<Json> {
    if (type.kind !== 'struct' && this.#block.count() !== 0)
      throw new RangeError('a value lacks its leading zero');
    return this.#value(type, scope);
  }

  *#value(type: WireType, scope: Scope): Reading<Json> {
    scope.budget.spend();
    switch (type.kind) {
      case 'bool':
        return this.#block.count() !== 0;
      case 'int':
        return this.#block.signed();
      case 'uint':
        return this.#block.unsigned();
      case 'float':
        return this.#block.float();
      case 'complex':
        return [this.#block.float(), this.#block.float()];
      case 'string':
        return this.#text('utf8', scope);
      case 'bytes':
        return this.#text('base64', scope);
      case 'marshaled': {
        const bytes = this.#text('base64', scope);
        return scope.isInList ? {} : bytes;
      }
      case 'list':
        return yield* this.#list(this.#type(type.element), inside(scope, true));
      case 'map':
        return yield* this.#map(type, inside(scope));
      case 'struct':
        return yield* this.#struct(type, inside(scope));
      case 'interface':
        return yield* this.#interface(inside(scope));
    }
  }

  #text(encoding: 'utf8' | 'base64', { budget }: Scope): string {
    const { left } = this.#block;
    const text = this.#block.text(encoding);
    budget.spend(left - this.#block.left);
    return text;
  }

  *#list(element: WireType, scope: Scope): Reading<Json> {
    const items: Json[] = [];
    for (let left = this.#block.count(); left > 0; left--) items.push(yield* this.#value(element, scope));
    return items;
  }

  *#map(type: MapType, scope: Scope): Reading<Json> {
    const map = new Map<string, Json>();
    for (let left = this.#block.count(); left > 0; left--) {
      const key = yield* this.#value(this.#type(type.key), scope);
      const value = yield* this.#value(this.#type(type.element), scope);
      const name = typeof key === 'string' ? key : JSON.stringify(key);
      scope.budget.spend(name.length);
      // Keys such as 1 and "1" get the same name, and their order must not decide its value.
      map.set(name, map.has(name) ? null : value);
    }
    return sortedObject(map);
  }

  /** Each field that is sent begins with its distance from the one before, and a zero ends the struct. */
  *#struct({ fields }: StructType, scope: Scope): Reading<Json> {
    const members: Member[] = [];
    let distance = this.#block.count();
    for (const { name, id } of fields) {
      scope.budget.spend(name.length);
      const type = this.#type(id);
      const isSent = --distance === 0;
      members.push([name, isSent ? yield* this.#value(type, scope) : zeroOf(type), type]);
      if (isSent) distance = this.#block.count();
    }
    if (distance > 0) throw new RangeError('a field is not defined');
    return (
      (scope.isInList ? undefined : withPromotedFields(members)) ?? (Object.fromEntries(members) as Json)
    );
  }

  /** A struct becomes `{Name: {…}}`, since nothing else may say which message or command it is. */
  *#interface(scope: Scope): Reading<Json> {
    const registeredName = this.#text('utf8', scope);
    if (registeredName === '') return null;
    const type = yield* this.#announcedType(scope.budget);
    // The value's length.
    this.#block.count();
    const value = yield* this.#standalone(type, scope);
    return type.kind === 'struct' ? { [withoutPackage(registeredName)]: value } : value;
  }
}

/** Also drops the arguments of a generic type. */
function withoutPackage(registeredName: string): string {
  const [name = ''] = registeredName.split('[', 1);
  return name.slice(name.lastIndexOf('.') + 1);
}
