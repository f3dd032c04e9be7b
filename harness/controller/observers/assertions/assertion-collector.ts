// Protects the assertion files of a run's nodes from truncation and overwriting while it lasts, and reads them at its end.

import type { Op } from '../../../../checkers/history/operation.ts';
import type { Node } from '../../../core/environment.ts';
import { errorText } from '../../../core/error-text.ts';
import type { System } from '../../../core/system.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { type Assertion, collectAssertions } from '../../../facts/assertions.ts';
import { runsInContainer } from '../../../run-directory/node-output.ts';
import { setAssertionFilesAside } from './assertion-files.ts';
import { SampledOutput } from './sampled-output.ts';

const localIntervalMs = 100;
/** Each visit to a container runs a command in it. */
const containerIntervalMs = 2_000;
/** A node without a file by then is assumed to write no assertions. */
const maxEmptyVisits = 3;

interface Visits {
  count: number;
  nextAt: number;
  hasFiles: boolean;
  pending: Promise<void> | undefined;
  readonly sampled: SampledOutput;
}

export interface CollectedAssertions {
  readonly assertions: readonly Assertion[];
  /** Reasons why a failure may have been missed. */
  readonly problems: readonly string[];
  /** Unreadable output of a store that does not seem to write assertions. */
  readonly warnings: readonly string[];
}

export class AssertionCollector {
  readonly #read: System['assertionOutput'];
  readonly #visits: ReadonlyMap<Node, Visits>;

  constructor({ assertionOutput }: Pick<System, 'assertionOutput'>, nodes: readonly Node[]) {
    this.#read = assertionOutput;
    const watched = assertionOutput === undefined ? [] : nodes;
    this.#visits = new Map(
      watched.map((node) => [
        node,
        { count: 0, nextAt: 0, hasFiles: false, pending: undefined, sampled: new SampledOutput() },
      ]),
    );
  }

  /** Must receive every event of the history, whose times pace the visits. */
  observe({ time }: Pick<Op, 'time'>): void {
    for (const [node, visits] of this.#visits) {
      if (time < visits.nextAt || visits.pending !== undefined) continue;
      const isRemote = runsInContainer(node);
      const isLast = isRemote && !visits.hasFiles && visits.count + 1 >= maxEmptyVisits;
      visits.nextAt = isLast
        ? Infinity
        : time + (isRemote ? containerIntervalMs : localIntervalMs) * nanosPerMs;
      visits.pending = visit(node, visits, this.#read);
    }
  }

  /** The assertions so far, of the nodes on which a visit has found any. */
  async peek(): Promise<readonly Assertion[]> {
    const outputs = new Map<string, string>();
    for (const [node, { hasFiles, sampled }] of this.#visits)
      if (hasFiles) outputs.set(node.name, sampled.restore((await this.#read?.(node).catch(() => '')) ?? ''));
    return collectAssertions(outputs).assertions;
  }

  async collect(): Promise<CollectedAssertions> {
    const unreadable: string[] = [];
    const read = async ([node, { pending, sampled }]: readonly [Node, Visits]): Promise<
      readonly [string, string]
    > => {
      await pending;
      const output = await this.#read?.(node).catch((error: unknown) => {
        unreadable.push(`${node.name}: cannot read its assertions: ${errorText(error)}`);
      });
      return [node.name, sampled.restore(output ?? '')];
    };
    const { assertions, malformed } = collectAssertions(
      new Map(await Promise.all([...this.#visits].map(read))),
    );
    const writesAssertions =
      assertions.length > 0 || [...this.#visits.values()].some(({ hasFiles }) => hasFiles);
    return writesAssertions
      ? { assertions, problems: [...malformed, ...unreadable], warnings: [] }
      : { assertions, problems: malformed, warnings: unreadable };
  }
}

async function visit(node: Node, visits: Visits, read: System['assertionOutput']): Promise<void> {
  // A node that is paused or powered off is visited again later.
  const foundFiles = await setAssertionFilesAside(node, ++visits.count).catch(() => false);
  visits.hasFiles ||= foundFiles;
  if (foundFiles && !visits.sampled.isFull) visits.sampled.add((await read?.(node).catch(() => '')) ?? '');
  visits.pending = undefined;
}
