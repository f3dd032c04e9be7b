// Selects the messages between nodes that a violation is about: those that carry a value of its operations. Lines are passed one by one.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import type { Json } from '../../../checkers/json.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { SeenMessage } from '../../../harness/run-directory/watched-nodes.ts';

const maxMessages = 60;
/** Message members that hold identifiers rather than data. */
const metadataMembers = new Set(['msg_id', 'in_reply_to', 'type', 'term']);

export class RelevantMessages {
  readonly kept: SeenMessage[] = [];
  readonly #values: ReadonlySet<unknown>;
  readonly #from: number;
  readonly #to: number;
  /** The links on which the values have arrived; later copies say nothing new. */
  readonly #arrived = new Set<string>();

  constructor({ result }: Pick<TestRun, 'result'>) {
    const [counterexample] = result.counterexamples ?? [];
    this.#values = counterexample === undefined ? new Set() : valuesOf(counterexample);
    this.#from = counterexample?.from ?? 0;
    this.#to = counterexample?.to ?? 0;
  }

  get isFull(): boolean {
    return this.#values.size === 0 || this.kept.length >= maxMessages;
  }

  offer(message: SeenMessage, body: Json): void {
    const isInTime = message.time >= this.#from && message.time <= this.#to;
    const link = `${message.from} ${message.to}`;
    if (this.isFull || !isInTime || this.#arrived.has(link) || !this.#mentions(body)) return;
    if (message.arrived !== undefined) this.#arrived.add(link);
    this.kept.push(message);
  }

  #mentions(value: Json): boolean {
    if (typeof value !== 'object' || value === null) return this.#values.has(value);
    if (Array.isArray(value)) return value.some((each: Json) => this.#mentions(each));
    return Object.entries(value).some(
      ([name, member]) =>
        !metadataMembers.has(name) && (this.#values.has(Number(name)) || this.#mentions(member ?? null)),
    );
  }
}

/** The wrong element, or what the operations wrote. */
function valuesOf({ evidence, operations }: Counterexample): ReadonlySet<unknown> {
  if (evidence?.kind === 'elements') return new Set(evidence.elements.map(({ element }) => element));
  const written = operations.flatMap(({ call }) => (isRead(call) ? [] : [call.value].flat(3)));
  return new Set(written.filter((value) => typeof value === 'number'));
}
