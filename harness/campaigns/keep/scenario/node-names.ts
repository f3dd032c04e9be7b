// Names the nodes of a run by their role, because another seed elects other leaders. Pure.

import type { Argument, Step } from './step.ts';

export class NodeNames {
  readonly #nodes: readonly string[];
  readonly #hasLeaders: boolean;
  readonly #declare: (step: Step) => void;
  /** By node. Different names always stand for different nodes. */
  readonly #names = new Map<string, string>();
  readonly #counts = new Map<string, number>();

  /** `declare` gets each step that introduces a name. */
  constructor(nodes: readonly string[], hasLeaders: boolean, declare: (step: Step) => void) {
    this.#nodes = nodes;
    this.#hasLeaders = hasLeaders;
    this.#declare = declare;
  }

  /** Any member of `majority` may win in another run, so they all lose their names. */
  elect(leader: string, majority: readonly string[]): void {
    this.allOf(this.#outside(majority));
    for (const member of majority) this.#names.delete(member);
    this.#declare({ kind: 'leader', name: this.#rename(leader, 'leader') });
  }

  nameOf(node: string): string {
    const known = this.#names.get(node);
    if (known !== undefined) return known;
    const except = [...this.#names.values()];
    const name = this.#rename(node, this.#hasLeaders ? 'follower' : 'node');
    // Without leaders, a node's position may be its role, as for a fixed primary.
    const index = this.#nodes.indexOf(node);
    this.#declare(
      this.#hasLeaders ? { kind: 'other node', name, except } : { kind: 'fixed node', name, index },
    );
    return name;
  }

  allOf(nodes: readonly string[]): readonly string[] {
    return nodes.map((node) => this.nameOf(node));
  }

  /** The targets of a fault or a heal. */
  targets(nodes: readonly string[]): Argument {
    if (nodes.length === this.#nodes.length) return { except: [] };
    const [node, ...more] = this.allOf(nodes);
    return node !== undefined && more.length === 0 ? { node } : { nodes: this.allOf(nodes) };
  }

  /** A list of nodes that names only those outside it. */
  members(group: readonly string[]): Argument {
    return { except: this.allOf(this.#outside(group)) };
  }

  #outside(group: readonly string[]): readonly string[] {
    return this.#nodes.filter((node) => !group.includes(node));
  }

  #rename(node: string, role: string): string {
    const count = (this.#counts.get(role) ?? 0) + 1;
    this.#counts.set(role, count);
    this.#names.set(node, `${role}${count}`);
    return `${role}${count}`;
  }
}
