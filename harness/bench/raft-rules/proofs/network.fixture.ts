// The store's transport, in memory. A connection keeps its messages in order, and loses them only when it breaks.

export const ids = ['a', 'b', 'c'] as const;
export type Id = (typeof ids)[number];
/** `ab` carries a's requests to b, and b's replies to them. */
export type Link = `${Id}${Id}`;
export const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to): Link => `${from}${to}`));

interface Connection {
  readonly link: Link;
  readonly from: Id;
  readonly to: Id;
  readonly requests: string[];
  readonly replies: string[];
  deadline: number;
}

type Direction = 'requests' | 'replies';
/** As in transport.mjs, a connection that is silent for this long is replaced. */
const silenceMs = 2_000;

export class Network {
  readonly #connections = new Map<Link, Connection>();
  readonly #held = new Map<Link, readonly Direction[]>();
  #working: readonly Link[] = links;
  #now = 0;

  /** Breaks all other links, except those that are held. */
  only(...working: readonly Link[]): void {
    this.#working = [...working, ...this.#held.keys()];
    for (const link of links) if (!this.#working.includes(link)) this.#connections.delete(link);
  }

  hold(link: Link, ...directions: readonly Direction[]): void {
    this.#held.set(link, directions);
  }

  release(): void {
    this.#held.clear();
  }

  disconnect(id: Id): void {
    for (const link of links) if (link.includes(id)) this.#connections.delete(link);
  }

  send(from: Id, to: Id, message: object): void {
    const link: Link = `${from}${to}`;
    if (!this.#working.includes(link)) return;
    let connection = this.#connections.get(link);
    if (connection === undefined || this.#now > connection.deadline) {
      connection = { link, from, to, requests: [], replies: [], deadline: Infinity };
      this.#connections.set(link, connection);
    }
    connection.deadline = Math.min(connection.deadline, this.#now + silenceMs);
    connection.requests.push(JSON.stringify(message));
  }

  /** Delivers one message of each connection: a request in even milliseconds, and a reply in odd ones. */
  tick(deliver: (to: Id, message: unknown) => object | undefined): void {
    const direction = ++this.#now % 2 === 0 ? 'requests' : 'replies';
    for (const connection of this.#connections.values()) {
      if (this.#held.get(connection.link)?.includes(direction)) continue;
      const text = connection[direction].shift();
      if (text === undefined) continue;
      if (direction === 'replies') connection.deadline = Infinity;
      const reply = deliver(direction === 'replies' ? connection.from : connection.to, JSON.parse(text));
      if (reply !== undefined) connection.replies.push(JSON.stringify(reply));
    }
  }
}
