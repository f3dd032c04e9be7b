// Immutable maps for the states of sets and maps. A change copies only a few nodes of a tree, and equal maps with the same origin
// have the same number, so neither a step nor the key of a state takes longer as the object grows.

type Name = string | number;
type Value = string | number | boolean;

/** Each name has an index. The children of index i are those from `FAN_OUT * i + 1` on. No subtree is empty. */
interface Node<V> {
  readonly value: V | undefined;
  readonly children: readonly (Node<V> | undefined)[];
  /** Set on first use. */
  number: number | undefined;
}

/** What all maps that derive from one empty map share. It stays in memory as long as any of them. */
interface Origin {
  readonly names: Name[];
  readonly indexes: Map<Name, number>;
  /** By the contents of a node. */
  readonly numbers: Map<string, number>;
}

const FAN_OUT = 16;
const noChildren: readonly undefined[] = Array.from({ length: FAN_OUT });

export class PersistentMap<V extends Value> {
  /** @internal */
  readonly size: number;
  readonly #origin: Origin;
  readonly #root: Node<V> | undefined;

  static empty<V extends Value>(): PersistentMap<V> {
    return new PersistentMap<V>({ names: [], indexes: new Map(), numbers: new Map() }, undefined, 0);
  }

  private constructor(origin: Origin, root: Node<V> | undefined, size: number) {
    this.#origin = origin;
    this.#root = root;
    this.size = size;
  }

  /**
   * Identifies the map among those with the same origin.
   * @internal
   */
  get number(): number {
    return numberOf(this.#root, this.#origin.numbers);
  }

  /** @internal */
  get(name: Name): V | undefined {
    const index = this.#origin.indexes.get(name);
    return index === undefined ? undefined : nodeAt(this.#root, index)?.value;
  }

  /**
   * Undefined removes the name. Returns the same map if nothing changes.
   * @internal
   */
  with(name: Name, value: V | undefined): PersistentMap<V> {
    const before = this.get(name);
    if (before === value) return this;
    const { names, indexes } = this.#origin;
    const index = indexes.getOrInsertComputed(name, () => names.push(name) - 1);
    const node = nodeOf(value, nodeAt(this.#root, index)?.children ?? noChildren);
    const size = this.size + Number(before === undefined) - Number(value === undefined);
    return new PersistentMap(this.#origin, withNode(this.#root, index, node), size);
  }

  /**
   * In no particular order.
   * @internal
   */
  entries(): [name: Name, value: V][] {
    const entries: [Name, V][] = [];
    const visit = (node: Node<V> | undefined, index: number): void => {
      if (node === undefined) return;
      if (node.value !== undefined) entries.push([this.#origin.names[index] as Name, node.value]);
      for (let slot = 0; slot < FAN_OUT; slot++) visit(node.children[slot], FAN_OUT * index + 1 + slot);
    };
    visit(this.#root, 0);
    return entries;
  }

  /**
   * Sorted by the text of the name.
   * @internal
   */
  sortedEntries(): [name: string, value: V][] {
    return this.entries()
      .map(([name, value]): [string, V] => [String(name), value])
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }
}

function parentOf(index: number): number {
  return Math.floor((index - 1) / FAN_OUT);
}

function slotOf(index: number): number {
  return (index - 1) % FAN_OUT;
}

function nodeAt<V>(root: Node<V> | undefined, index: number): Node<V> | undefined {
  return index === 0 ? root : nodeAt(root, parentOf(index))?.children[slotOf(index)];
}

function nodeOf<V>(value: V | undefined, children: Node<V>['children']): Node<V> | undefined {
  const isEmpty = value === undefined && children.every((child) => child === undefined);
  return isEmpty ? undefined : { value, children, number: undefined };
}

/** Returns the new root. */
function withNode<V>(
  root: Node<V> | undefined,
  index: number,
  node: Node<V> | undefined,
): Node<V> | undefined {
  if (index === 0) return node;
  const parent = nodeAt(root, parentOf(index));
  const children = [...(parent?.children ?? noChildren)];
  children[slotOf(index)] = node;
  return withNode(root, parentOf(index), nodeOf(parent?.value, children));
}

function numberOf<V>(node: Node<V> | undefined, numbers: Map<string, number>): number {
  if (node === undefined) return 0;
  if (node.number !== undefined) return node.number;
  const children = node.children === noChildren ? [] : node.children.map((child) => numberOf(child, numbers));
  const contents = `${children.some(Boolean) ? children.join() : ''} ${typeof node.value} ${String(node.value)}`;
  node.number = numbers.getOrInsert(contents, numbers.size + 1);
  return node.number;
}
