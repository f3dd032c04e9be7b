// Whether the nodes of a cluster agree on its members. Pure.

/** By node, the sorted names that it lists. */
export type MemberLists = { readonly [node: string]: readonly string[] };

/**
 * True if some node's list has all `certain` members, and is also the list of each node in it. The others may never learn that
 * they were removed.
 */
export function areAgreed(lists: MemberLists, certain: readonly string[]): boolean {
  return Object.values(lists).some(
    (names) =>
      certain.every((name) => names.includes(name)) &&
      names.some((name) => name in lists) &&
      names.every((name) => (lists[name] ?? names).join() === names.join()),
  );
}
