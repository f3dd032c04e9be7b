// The latest error of the nodes that are still starting.

/** Errors before this are part of a normal start. */
export const quietMs = 2_000;

export class StartErrors {
  readonly #byNode = new Map<string, string>();
  readonly #now: () => number;
  #firstAt: number | undefined;

  constructor(now = (): number => performance.now()) {
    this.#now = now;
  }

  /** `text` is undefined once the node is ready. */
  readonly set = (node: string, text: string | undefined): void => {
    if (text === undefined) this.#byNode.delete(node);
    else {
      this.#firstAt ??= this.#now();
      this.#byNode.set(node, text);
    }
  };

  /** Stays with one node, so that the line does not flicker. */
  get shown(): string | undefined {
    const [first] = this.#byNode;
    if (first === undefined || this.#now() - (this.#firstAt ?? 0) < quietMs) return undefined;
    return first.join(': ');
  }
}
