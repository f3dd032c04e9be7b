// Parses search terms for operations. Terms are `field:text`, and all of them must match. A term without a field matches in the
// key, the function or a value. `!` before a term negates it.

import type { OpData, Operations } from '../timeline/operations.ts';

export type Predicate = (op: number) => boolean;

export interface Search {
  readonly holds: Predicate;
  readonly problems: readonly string[];
}

/** Empty text matches all operations. */
export function parseSearch(text: string, operations: Operations): Search {
  const problems: string[] = [];
  const predicates: Predicate[] = [];
  for (const term of text.split(/\s+/).filter((each) => each !== '')) {
    const isNegated = term.startsWith('!');
    const predicate = predicateOf(isNegated ? term.slice(1) : term, operations);
    if (typeof predicate === 'string') problems.push(predicate);
    else predicates.push((op) => predicate(op) !== isNegated);
  }
  return { holds: (op) => predicates.every((holds) => holds(op)), problems };
}

const outcomeNames: Readonly<Record<string, string>> = { unknown: 'info', failed: 'fail' };

/** Returns a message for an invalid term. */
function predicateOf(term: string, operations: Operations): Predicate | string {
  const { columns, begin, end } = operations;
  const [, field = '', text = term] = /^([a-z]+):(.*)$/s.exec(term) ?? [];
  const hasValue = (op: number): boolean =>
    contains(operations.call(op), text) || contains(operations.answer(op), text);
  const number = Number(text);
  const fields: Readonly<Record<string, Predicate>> = {
    '': (op) =>
      (operations.key(op)?.includes(text) ?? false) || operations.f(op).includes(text) || hasValue(op),
    key: (op) => operations.key(op) === text,
    f: (op) => operations.f(op) === text,
    node: (op) => operations.node(op) === text,
    value: hasValue,
    outcome: (op) => operations.outcome(op) === (outcomeNames[text] ?? text),
    process: (op) => columns.process[op] === number,
    op: (op) => operations.number(op) === number,
    slower: (op) => end[op]! - begin[op]! > number * 1000,
  };
  if (!Object.hasOwn(fields, field))
    return `“${field}” is not a field; fields are ${Object.keys(fields).slice(1).join(', ')}`;
  if (field === 'outcome' && !/^(ok|fail|failed|info|unknown)$/.test(text))
    return `“${text}” is not an outcome; outcomes are ok, failed, unknown`;
  if (/^(process|op|slower)$/.test(field) && (text === '' || Number.isNaN(number)))
    return `${field}:${text} needs a number${field === 'slower' ? ' of milliseconds' : ''}`;
  return fields[field] as Predicate;
}

/** A number matches only itself. Other text may be anywhere in a value. */
function contains(data: OpData, text: string): boolean {
  if (typeof data.value === 'number') return String(data.value) === text;
  const json = JSON.stringify(Object.values(data));
  return json.includes(text) && (!/^\d+$/.test(text) || json.split(/\D+/).includes(text));
}
