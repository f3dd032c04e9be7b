// What a journal shows about a violation: its operations, followed through the nodes, and the calls that matter most.

import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { momentText } from '../../../../checkers/time-text.ts';
import { operationNumber } from '../../../../reports/model/operations/operation-numbers.ts';
import { drawnOperations, operationAt } from '../../../../reports/model/violation/mentioned-operations.ts';
import { keyText, operationText } from '../../../../reports/text/operation-text.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import type { RunViolation } from '../../runner/run-violation.ts';
import { type Call, clientMachine, type Recorded, type Transfer, taskOf } from '../inspection/journal.ts';
import { previewOf } from './call-text.ts';
import { ClientExchanges } from './client-exchanges.ts';
import { type ClientOperation, clientOperations } from './client-operations.ts';
import { type FollowedOperation, followOperation } from './follow-operation.ts';
import { internalMoment } from './internal-moments.ts';
import { type KeyMoment, keyMoments, type Scene } from './key-moments.ts';
import { Traffic } from './traffic.ts';

export interface Trail extends Scene {
  /** In order of invocation. */
  readonly operations: readonly FollowedOperation[];
  readonly moments: readonly KeyMoment[];
}

const maxOperations = 8;
/** How many earlier writes are searched for a cause, if the counterexample has only the operation that revealed it. */
const maxSearched = 200;

export class Tracker {
  readonly #run: TestRun;
  readonly #journal: Recorded;
  readonly #traffic: Traffic;
  readonly #operations: readonly ClientOperation[];
  readonly #exchanges: ClientExchanges;

  constructor(run: TestRun, journal: Recorded) {
    this.#journal = journal;
    this.#run = run;
    this.#traffic = new Traffic(journal.activity);
    this.#operations = clientOperations(run.history, run.plan.reads);
    this.#exchanges = new ClientExchanges(this.#traffic, this.#operations);
  }

  /** `number` counts from 1, as in reports. */
  followNumbered(number: number): FollowedOperation | undefined {
    const operation = this.#operations[number - 1];
    return operation && this.#follow(operation);
  }

  trailOf(violation: RunViolation): Trail {
    const { counterexample, atMs = 0 } = violation;
    const scene: Scene = {
      traffic: this.#traffic,
      until: Math.round(atMs * nanosPerMs),
      nodeCount: this.#run.plan.nodes.length,
      nameOf: (followed) => this.#nameOf(followed),
    };
    return {
      ...scene,
      ...(counterexample ? this.#ofCounterexample(counterexample, scene) : this.#ofInternal(violation)),
    };
  }

  #ofCounterexample(counterexample: Counterexample, scene: Scene): Pick<Trail, 'operations' | 'moments'> {
    const { culprit, key, context = [] } = counterexample;
    const ids = drawnOperations(counterexample, counterexample.operations, this.#run.history)
      // A write to another key only shows that the store had not gone back.
      .filter(({ call }) => key === undefined || (call.key ?? key) === key)
      .map(({ id }) => id)
      .filter((id) => id !== culprit && !context.includes(id));
    const wanted = new Set([...ids.slice(1 - maxOperations), culprit]);
    const follow = (operation: ClientOperation): FollowedOperation => this.#follow(operation, scene.until);
    const shown = this.#operations.filter(({ id }) => wanted.has(id)).map(follow);
    const earlier = this.#operations
      .filter(
        (each) =>
          !wanted.has(each.id) &&
          !each.isRead &&
          each.from < scene.until &&
          (key === undefined || each.key === key),
      )
      .slice(-maxSearched);
    function* others(): Generator<FollowedOperation> {
      for (const operation of earlier.toReversed()) yield follow(operation);
    }
    const moments = keyMoments(counterexample, shown, others(), scene);
    const operations = new Set([...shown, ...moments.flatMap(({ followed }) => followed ?? [])]);
    return { moments, operations: [...operations].sort((a, b) => a.operation.id - b.operation.id) };
  }

  /** Shows the operation that the thread was serving, if there was one. */
  #ofInternal(violation: RunViolation): Pick<Trail, 'operations' | 'moments'> {
    const moment = internalMoment(violation, this.#journal, this.#run.history);
    if (moment === undefined) return { operations: [], moments: [] };
    const { call, text } = moment;
    const followed = this.#operations
      .filter(({ from, to }) => from <= call.time && call.time <= to)
      .map((operation) => this.#follow(operation))
      .find(({ calls }) => calls.has(call));
    const isCertain = followed?.calls.get(call) === 'certain';
    const context = isCertain ? ` while it serves ${this.#nameOf(followed)}` : this.#lastMessageText(call);
    return {
      operations: followed ? [followed] : [],
      moments: [{ call, text: text + context, ...(followed && { followed }) }],
    };
  }

  #lastMessageText(call: Call): string {
    const { activity } = this.#traffic;
    const last = activity
      .slice(0, activity.indexOf(call))
      .findLast((event): event is Transfer => event.kind === 'receive' && taskOf(event) === taskOf(call));
    if (last === undefined) return '';
    const sender = last.peer === clientMachine ? 'a client' : (last.peer ?? 'the network');
    return `. That thread's last message was "${previewOf(last)}", from ${sender} at ${momentText(last.time)}`;
  }

  #follow(operation: ClientOperation, until = operation.to): FollowedOperation {
    return followOperation(operation, until, this.#traffic, this.#exchanges);
  }

  #nameOf({ operation: { id, key } }: FollowedOperation): string {
    const { history } = this.#run;
    const where = key === undefined ? '' : `${keyText(key)}: `;
    return `operation ${operationNumber(history, id)} (${where}${operationText(operationAt(history, id))})`;
  }
}
