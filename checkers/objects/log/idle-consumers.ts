// Finds Kafka consumers whose last poll returned nothing. Such a poll names no log, so it applies to all that its consumer was assigned.

import type { Operation, Process } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { memberName } from '../map/map-members.ts';
import { hasMicroOps, isEmptyPoll, type LogUse } from './log-calls.ts';

export interface IdleConsumer {
  readonly poll: Operation;
  /** Absent if the history does not show its assignment. */
  readonly logs: readonly string[] | undefined;
  /** Jepsen and Maelstrom begin their final polls by rewinding a consumer after the last send. */
  readonly isFinal: boolean;
}

/** Lasts from one `assign` or `subscribe` of a consumer to the next. */
interface Assignment {
  readonly logs?: readonly string[];
  readonly rewoundAt?: number;
  emptyPoll?: Operation | undefined;
}

export class IdleConsumers {
  readonly #current = new Map<Process, Assignment>();
  readonly #assignments: Assignment[] = [];
  #lastSendAt = -1;

  /** Must be called in order of invocation. `rewinds`: the call moves its consumer to the beginning of its logs. */
  add(operation: Operation, uses: readonly LogUse[], rewinds: boolean): void {
    const { call, process, result, invokedAt } = operation;
    if (uses.some(({ f }) => f === 'send')) this.#lastSendAt = invokedAt;
    if (result === undefined) return;
    if (call.f === 'assign' || call.f === 'subscribe') {
      this.#assign(process, {
        ...(Array.isArray(call.value) && { logs: (call.value as readonly Json[]).map(memberName) }),
        ...(rewinds && { rewoundAt: invokedAt }),
      });
    } else if (call.f === 'poll' && hasMicroOps(call.value)) {
      const assignment = this.#current.get(process) ?? this.#assign(process, {});
      assignment.emptyPoll = uses.every(isEmptyPoll) ? operation : undefined;
    }
  }

  list(): IdleConsumer[] {
    const idle = this.#assignments.flatMap(({ logs, rewoundAt = -1, emptyPoll: poll }) =>
      poll === undefined ? [] : [{ poll, logs, isFinal: rewoundAt > this.#lastSendAt }],
    );
    // Polls without an assignment apply to every log, so only the last one is kept.
    const unassigned = idle.filter(({ logs }) => logs === undefined);
    const last = unassigned.toSorted((a, b) => b.poll.invokedAt - a.poll.invokedAt).slice(0, 1);
    return [...idle.filter(({ logs }) => logs !== undefined), ...last];
  }

  #assign(process: Process, assignment: Assignment): Assignment {
    this.#current.set(process, assignment);
    this.#assignments.push(assignment);
    return assignment;
  }
}
