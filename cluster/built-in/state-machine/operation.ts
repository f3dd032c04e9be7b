// What each operation does to the content of one key, and transactions of several operations. Pure.

import { canonicalJson, type Json, sameValue } from '../../../checkers/json.ts';
import type { Condition, Operation, RegisterCommand, Transaction } from './command.ts';

/** What clients see of a key. Without `value` the key is absent, which differs from null. */
export interface Found {
  readonly value?: Json;
}

export interface Content extends Found {
  /**
   * Increases with each change to any key, and is never reused, even after a deletion. 0 if the key
   * has not changed since the cluster's first transaction, when versioning began.
   */
  readonly version?: number;
  /** The size of a list that was appended to, so that an append does not measure the whole list. */
  readonly size?: number;
}

/** Results with `found` changed nothing: it is the current content of the key. */
export type OperationResult =
  | { readonly kind: 'found'; readonly found: Pick<Content, 'value' | 'version'> }
  | { readonly kind: 'written' }
  | { readonly kind: 'deleted' }
  | { readonly kind: 'swapped' }
  | { readonly kind: 'mismatch'; readonly found: Found }
  /** `length`: the new length of the list. */
  | { readonly kind: 'appended'; readonly length: number }
  /** `value`: the new value. */
  | { readonly kind: 'added'; readonly value: number }
  | Impossible;

type Impossible =
  | { readonly kind: 'no-list'; readonly found: Found }
  /**
   * Nothing was appended, because the list would exceed the command's limit. `length`: the current length of the list.
   */
  | { readonly kind: 'list-full'; readonly length: number; readonly limit: number }
  /** The content or the sum is not a safe integer. */
  | { readonly kind: 'no-integer'; readonly found: Found };

export type TransactionResult =
  | {
      readonly kind: 'transacted';
      readonly branch: 'then' | 'else';
      /** One for each operation of the branch. */
      readonly results: readonly OperationResult[];
    }
  /** Nothing was changed, because this operation of the branch, from 0, is impossible. */
  | {
      readonly kind: 'impossible';
      readonly branch: 'then' | 'else';
      readonly operation: number;
      readonly reason: Impossible['kind'];
    };

type Single = Exclude<RegisterCommand, Transaction> | Operation;

/** The result, and the new content if it changes. */
export function execute(
  operation: Single,
  content: Content,
  version: number,
): readonly [result: OperationResult, changed?: Content] {
  const { value } = content;
  const found: Found = value === undefined ? {} : { value };
  switch (operation.op) {
    case 'read':
      return [{ kind: 'found', found: value === undefined ? {} : { value, version: content.version ?? 0 } }];
    case 'write':
      return [{ kind: 'written' }, { value: operation.value, version }];
    case 'delete':
      return [{ kind: 'deleted' }, {}];
    case 'cas':
      if (!sameValue(value, operation.from)) return [{ kind: 'mismatch', found }];
      return [{ kind: 'swapped' }, { value: operation.to, version }];
    case 'add': {
      const { value: before = 0 } = content;
      const sum = isInteger(before) ? before + operation.amount : undefined;
      if (!isInteger(sum)) return [{ kind: 'no-integer', found }];
      return [
        { kind: 'added', value: sum },
        { value: sum, version },
      ];
    }
    case 'append': {
      const { value: list = [] } = content;
      if (!Array.isArray(list)) return [{ kind: 'no-list', found }];
      const { length } = list;
      const { limit = Number.POSITIVE_INFINITY } = operation;
      const before = content.size ?? canonicalJson(list).length;
      const size = before + canonicalJson(operation.value).length + (length === 0 ? 0 : 1);
      if (size > limit) return [{ kind: 'list-full', length, limit }];
      // A new list each time, because the old one may be part of a reply or of a snapshot that is being written.
      const longer = [...(list as readonly Json[]), operation.value];
      return [
        { kind: 'appended', length: length + 1 },
        { value: longer, version, size },
      ];
    }
    default:
      return operation satisfies never;
  }
}

/** The result, and the new contents of the keys that it changes. `read` returns the content before the transaction. */
export function executeAll(
  { if: conditions, then, else: otherwise }: Transaction,
  read: (key: string) => Content,
  version: number,
): readonly [result: TransactionResult, changes: ReadonlyMap<string, Content>] {
  const holds = conditions.every((condition) => isMet(condition, read(condition.key)));
  const branch = holds ? 'then' : 'else';
  const changes = new Map<string, Content>();
  const results: OperationResult[] = [];
  for (const operation of holds ? then : otherwise) {
    const { key } = operation;
    const [result, changed] = execute(operation, changes.get(key) ?? read(key), version);
    if (result.kind === 'no-list' || result.kind === 'no-integer' || result.kind === 'list-full') {
      return [{ kind: 'impossible', branch, operation: results.length, reason: result.kind }, new Map()];
    }
    results.push(result);
    if (changed !== undefined) changes.set(key, changed);
  }
  return [{ kind: 'transacted', branch, results }, changes];
}

function isMet(condition: Condition, { value, version = 0 }: Content): boolean {
  if ('absent' in condition) return value === undefined;
  if ('version' in condition) return value !== undefined && version === condition.version;
  return sameValue(value, condition.value);
}

function isInteger(value: Json | undefined): value is number {
  return Number.isSafeInteger(value);
}
