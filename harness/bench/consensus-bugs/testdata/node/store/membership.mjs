/** An ID is a node's name, with a suffix if it joined later. A wiped node thus gets a new ID. */
export const nameOf = (id) => id.split('/')[0];

export const votersOf = ({ voters, oldVoters = [] }) => new Set([...voters, ...oldVoters]);

/** The configurations since the last snapshot. Each takes effect once it is in the log. */
export class Membership {
  #configurations;

  constructor(configuration) {
    this.#configurations = [configuration];
  }

  get latest() {
    return this.#configurations.at(-1);
  }

  at(index) {
    return this.#configurations.findLast((each, position) => position === 0 || each.index <= index);
  }

  observe({ type, index, voters, oldVoters }) {
    if (type === 'configuration') this.#configurations.push({ index, voters, oldVoters });
  }

  truncate(index) {
    while (this.#configurations.length > 1 && this.latest.index >= index) this.#configurations.pop();
  }

  /** The highest value that a majority has reached, in both halves of a joint configuration. */
  quorumValue(valueOf) {
    const { voters, oldVoters = voters } = this.latest;
    const reached = (ids) => ids.map(valueOf).toSorted((a, b) => b - a)[ids.length >> 1];
    return Math.min(reached(voters), reached(oldVoters));
  }

  isQuorum(ids) {
    return this.quorumValue((id) => Number(ids.has(id))) === 1;
  }
}
