// The sequential specification of the register's API, written from docs/reference/register-api.md. It shares no code with the state machine.

import { isDeepStrictEqual } from 'node:util';
import type { Random } from '../../../../harness/core/random.ts';
import type { ApiRequest } from './api-client.ts';

export interface ModelStep {
  readonly request: ApiRequest;
  /** The body of the reply without its versions, or the code of the error. */
  readonly expected: object | string;
}

interface Operation {
  readonly op: 'read' | 'write' | 'append' | 'add' | 'delete';
  readonly key: string;
  readonly value?: unknown;
  readonly amount?: number;
}

type Result = Readonly<Record<string, unknown>>;

export const modelKeys: readonly string[] = ['a', 'b', '__proto__', 'ü/?😀'];
const values: readonly unknown[] = [0, 1, -2, 0.5, Number.MAX_SAFE_INTEGER, null, 'é\n😀', [], [1], { a: 1 }];

export class RegisterModel {
  readonly #random: Random;
  #values = new Map<string, unknown>();

  constructor(random: Random) {
    this.#random = random;
  }

  read(key: string): ModelStep {
    return { request: [`GET ${pathOf(key)}`], expected: this.#found(key) };
  }

  /** Draws a command for one key, and applies it. */
  drawCommand(): ModelStep {
    const op = this.#random.pick(['write', 'append', 'add', 'cas'] as const);
    if (op === 'cas') return this.#drawCas();
    const operation = this.#drawOperation(op);
    const path = pathOf(operation.key);
    const line = op === 'write' ? `PUT ${path}` : `POST ${path}/${op}`;
    return { request: [line, operation.amount ?? operation.value], expected: this.#apply(operation) };
  }

  /** Draws a transaction, and applies it. */
  drawTransaction(): ModelStep {
    const random = this.#random;
    const some = <T>(draw: () => T): T[] => Array.from({ length: random.integer(4) }, draw);
    const drawBranch = (): Operation[] =>
      some(() => this.#drawOperation(random.pick(['read', 'read', 'write', 'append', 'add', 'delete'])));
    const conditions = some(() => random.pick(modelKeys)).map((key) => ({ key, value: this.#guess(key) }));
    const transaction = {
      if: conditions.map(({ key, value }) => (value === undefined ? { key, absent: true } : { key, value })),
      then: drawBranch(),
      else: drawBranch(),
    };
    const branch = conditions.every(({ key, value }) => this.#holds(key, value)) ? 'then' : 'else';
    const before = new Map(this.#values);
    const results = transaction[branch].map((operation) => this.#apply(operation));
    const isImpossible = results.some((result) => 'found' in result);
    if (isImpossible) this.#values = before;
    return {
      request: ['POST /txn', transaction],
      expected: isImpossible ? 'impossible' : { branch, results },
    };
  }

  #drawCas(): ModelStep {
    const key = this.#random.pick(modelKeys);
    const [from, to] = [this.#guess(key) ?? null, this.#random.pick(values)];
    const request = [`POST ${pathOf(key)}/cas`, { from, to }] as const;
    if (!this.#holds(key, from)) return { request, expected: { swapped: false, found: this.#found(key) } };
    this.#values.set(key, to);
    return { request, expected: { swapped: true } };
  }

  #drawOperation(op: Operation['op']): Operation {
    const key = this.#random.pick(modelKeys);
    if (op === 'read' || op === 'delete') return { op, key };
    if (op === 'add') return { op, key, amount: this.#random.integer(7) - 3 };
    return { op, key, value: this.#random.pick(values) };
  }

  /** Most often the key's value. Undefined stands for an absent key. */
  #guess(key: string): unknown {
    return this.#values.get(this.#random.next() < 0.6 ? key : this.#random.pick(modelKeys));
  }

  #holds(key: string, value: unknown): boolean {
    return isDeepStrictEqual(this.#values.get(key), value);
  }

  #found(key: string): { readonly value?: unknown } {
    return this.#values.has(key) ? { value: this.#values.get(key) } : {};
  }

  #apply({ op, key, value, amount = 0 }: Operation): Result {
    const found = this.#found(key);
    switch (op) {
      case 'read':
        return found;
      case 'write':
        this.#values.set(key, value);
        return { written: true };
      case 'delete':
        this.#values.delete(key);
        return { deleted: true };
      case 'append': {
        const { value: list = [] } = found;
        if (!Array.isArray(list)) return { appended: false, found };
        this.#values.set(key, [...list, value]);
        return { appended: true, length: list.length + 1 };
      }
      case 'add': {
        const { value: before = 0 } = found;
        if (typeof before !== 'number' || !Number.isSafeInteger(before + amount))
          return { added: false, found };
        this.#values.set(key, before + amount);
        return { added: true, value: before + amount };
      }
    }
  }
}

function pathOf(key: string): string {
  return `/registers/${encodeURIComponent(key)}`;
}

export function inSession(
  { request: [line, body], expected }: ModelStep,
  session: unknown,
  sequence: number,
): ModelStep {
  return { request: [`${line}?session=${String(session)}&sequence=${sequence}`, body], expected };
}
