// Finds the messages in one TCP connection, whose protocol shows in its first bytes.

import { Input } from './input.ts';
import { type Found, type Obstacle, UnreadableError } from './payload.ts';
import type { Decoder, Project, Protocol, Side } from './protocol.ts';

interface Direction {
  /** An obstacle ends the reading. */
  state: Input | Obstacle;
  size: number;
}

/** A protocol that cannot tell from this many bytes is not the one. */
const maxFirstBytes = 2_048;

export class ConnectionReader {
  readonly #protocols: readonly Protocol[];
  readonly #project: Project;
  readonly #directions: Record<Side, Direction>;
  #protocol: Protocol | undefined;
  #found: Found[] = [];

  /** The first protocol that recognizes the connection reads it. */
  constructor(protocols: readonly Protocol[], project: Project) {
    this.#protocols = protocols;
    this.#project = project;
    const decode = this.#anyProtocol();
    const direction = (side: Side): Direction => ({
      state: new Input(
        (input) => decode(input, side),
        (payload, end) => this.#found.push({ payload, end }),
      ),
      size: 0,
    });
    this.#directions = { caller: direction('caller'), callee: direction('callee') };
  }

  get protocol(): Protocol | undefined {
    return this.#protocol;
  }

  /** Never throws. After an obstacle, each call for that side gives one unread payload. */
  push(side: Side, bytes: Buffer): readonly Found[] {
    const direction = this.#directions[side];
    this.#found = [];
    try {
      if (direction.state instanceof Input) direction.state.push(bytes);
    } catch (error) {
      direction.state =
        error instanceof UnreadableError ? error.obstacle : { seen: `damaged ${this.#protocol?.name}` };
    }
    if (!(direction.state instanceof Input)) {
      // Any of these bytes may complete a message, so the first one counts.
      const end = Math.max(direction.size + 1, this.#found.at(-1)?.end ?? 0);
      this.#found.push({ payload: { obstacle: direction.state }, end });
    }
    direction.size += bytes.length;
    return this.#found;
  }

  #anyProtocol(): Decoder {
    let chosen: Decoder | undefined;
    const choose = (first: Buffer, side: Side): Decoder | undefined => {
      this.#protocol = recognize(this.#protocols, first.subarray(0, maxFirstBytes), side);
      return this.#protocol?.decoder(this.#project, () => this.#anyProtocol());
    };
    return function* (input, side) {
      for (let size = 1; chosen === undefined; size = input.available + 1) {
        const first = yield* input.peek(size);
        chosen ??= choose(first, side);
      }
      yield* chosen(input, side);
    };
  }
}

function recognize(protocols: readonly Protocol[], first: Buffer, side: Side): Protocol | undefined {
  for (const protocol of protocols) {
    const answer = protocol.recognizes(first, side);
    if (answer === true) return protocol;
    if (answer === undefined && first.length < maxFirstBytes) return undefined;
  }
  throw new UnreadableError({ seen: 'an unknown protocol' });
}
