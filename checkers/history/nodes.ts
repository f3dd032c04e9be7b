import { ABSENT } from './columns.ts';
import type { History } from './history.ts';

/** The nodes that the events name, in order of first appearance. */
export function nodesIn(history: History): string[] {
  const { columns, dictionary } = history.raw;
  const numbers = new Set<number>();
  for (let index = 0; index < columns.node.length; index++)
    if (columns.node[index] !== ABSENT) numbers.add(columns.node[index]!);
  return Array.from(numbers, (number) => dictionary.get(number) as string);
}
