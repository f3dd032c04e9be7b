// Reads a recorded history into the form of the specification.

import type { Checkpoint } from '../../../budget/checkpoint.ts';
import { phases } from '../../../faults/fault-spans.ts';
import {
  type ErrorMeaning,
  errorName,
  isNotFound,
  meaningOf,
  saysNothingOfData,
} from '../../../history/error-meanings.ts';
import type { History } from '../../../history/history.ts';
import type { Call } from '../../../history/operation.ts';
import { type Ignored, IgnoredCounts } from '../../../ignored.ts';
import { canonicalJson, isJsonObject } from '../../../json.ts';
import { errorSubject } from '../../../readings/error-subject.ts';
import type { QuestionName } from '../../../readings/questions.ts';
import { Reading } from '../../../readings/reading.ts';
import type { Reply, Request } from '../kv-calls.ts';
import type { Condition, Entry, KvCall, KvHistory } from '../specification/kv-history.ts';
import { inferDialect } from './infer-dialect.ts';
import { FormError } from './members.ts';
import { PageReader } from './read-pages.ts';
import { isEcho, isEnvelope, readReply, refusesKvCall } from './read-reply.ts';
import { changesOf, readRequest } from './read-request.ts';
import { WatchReader } from './read-watches.ts';
import { RevisionScale } from './revision-scale.ts';

export interface Recording extends KvHistory {
  readonly history: History;
  readonly scale: RevisionScale;
  /** The number of calls that did not definitely fail. */
  readonly operations: number;
  /** By function: the number of calls that got an answer, and of those that did not. */
  readonly tally: ReadonlyMap<string, { answered: number; unanswered: number }>;
  readonly reading: Reading;
  readonly ignored: readonly Ignored[];
  /** The names of the members that the checker does not use. */
  readonly uncheckedMembers: ReadonlySet<string>;
  /** By error code: the number of conditional writes that failed with an error that is not a known rejection. */
  readonly uncheckedFailures: ReadonlyMap<string, number>;
  /** Whether Faultline recorded the history, so that its results come from an adapter. */
  readonly isFromRun: boolean;
  /** Maps a page's ID to the previous page's ID. */
  readonly previousPages: ReadonlyMap<number, number>;
  /** The completion of the first compaction; Infinity if none succeeded. */
  readonly firstCompaction: number;
}

type Snapshot = { readonly revision: number | undefined; readonly entries: readonly Entry[] };

const none: readonly never[] = [];
const noReply: Reply = {};

/** Throws a FormError, whose message names the operation, for an argument or result in an unknown form. */
export function readKvHistory(history: History, assumed: readonly QuestionName[] = []): Recording {
  return readRecording(history, new Reading(assumed));
}

/** Like {@link readKvHistory}, under the given reading. */
export function readRecording(history: History, reading: Reading, checkpoint?: Checkpoint): Recording {
  const scale = new RevisionScale();
  const read = (): Recording => new Reader(history, scale, reading).read(checkpoint);
  const recording = read();
  return scale.complete(history.length + 2) ? read() : recording;
}

class Reader {
  readonly #history: History;
  readonly #scale: RevisionScale;
  readonly #reading: Reading;
  readonly #isFromRun: boolean;
  readonly #calls: KvCall[] = [];
  readonly #watches: WatchReader;
  readonly #pages: PageReader;
  readonly #tally = new Map<string, { answered: number; unanswered: number }>();
  readonly #ignored = new IgnoredCounts();
  readonly #failures = new Map<string, number>();
  /** By revision: the invocation of the first list that returned it. */
  readonly #snapshots = new Map<number | undefined, number>();
  /** The written values that look like the result of a get. */
  readonly #envelopeLike = new Set<string>();
  readonly #onUnchecked = (name: string): void => this.#ignored.add('member', name);
  #operations = 0;
  #firstCompaction = Infinity;

  constructor(history: History, scale: RevisionScale, reading: Reading) {
    this.#history = history;
    this.#scale = scale;
    this.#reading = reading;
    this.#isFromRun = phases(history).length > 0;
    // An adapter's watch call returns without waiting for the store.
    this.#watches = new WatchReader(scale.numberOf, !this.#isFromRun);
    this.#pages = new PageReader(reading);
  }

  read(checkpoint?: Checkpoint): Recording {
    const history = this.#history;
    for (let id = 0; id < history.length; id++) {
      if (history.type(id) !== 'invoke' || history.isNemesis(id)) continue;
      checkpoint?.();
      try {
        this.#add(id);
      } catch (error) {
        if (!(error instanceof FormError)) throw error;
        throw new FormError(`operation ${id} is ${history.f(id)}, but ${error.message}`);
      }
    }
    const [calls, { watches }] = [this.#calls.concat(this.#pages.joinedLists()), this.#watches];
    const ignored = this.#ignored.list();
    return {
      dialect: inferDialect(calls, watches, this.#scale.numberOf, this.#reading),
      calls,
      watches,
      history,
      scale: this.#scale,
      operations: this.#operations,
      tally: this.#tally,
      reading: this.#reading,
      ignored,
      uncheckedMembers: new Set(ignored.filter(({ kind }) => kind === 'member').map(({ name }) => name)),
      uncheckedFailures: this.#failures,
      isFromRun: this.#isFromRun,
      previousPages: this.#pages.previousPages,
      firstCompaction: this.#firstCompaction,
    };
  }

  #add(id: number): void {
    const history = this.#history;
    const end = history.partner(id);
    const type = end === -1 ? 'info' : history.type(end);
    const f = history.f(id);
    const key = history.key(id) ?? '';
    const call = { f, key, value: history.value(id) } as Call;
    // A call that had no effect need not be understood.
    if (type === 'fail' && refusesKvCall(call) !== undefined) return void this.#readError(end, []);
    const request = readRequest(call, this.#onUnchecked);
    const reply = end === -1 ? noReply : this.#readResult(call, end);
    const condition = this.#conditionOf(f, request);
    const answer = end === -1 ? undefined : this.#readError(end, this.#answersOf(end, condition, reply));
    const isRejected = answer === 'rejected' || reply.isRejected === true;
    let tally = this.#tally.get(f);
    if (tally === undefined) this.#tally.set(f, (tally = { answered: 0, unanswered: 0 }));
    if (type === 'ok' || answer !== undefined) tally.answered++;
    else tally.unanswered++;
    if (type !== 'fail' || answer !== undefined) this.#operations++;
    if (answer === 'absent' && type === 'fail') this.#addRead(id, end, { f: 'get', key }, {}, noReply);
    else if (f === 'watch' || f === 'poll') {
      const responses = type === 'ok' ? (reply.responses ?? none) : undefined;
      const process = history.process(id) as number;
      this.#watches.add({ id, completedAt: end, process, f, prefix: key, request, responses });
    } else if (f === 'compact') {
      if (type === 'ok') this.#firstCompaction = Math.min(this.#firstCompaction, end);
    } else if (f === 'get' || f === 'list') {
      // With an error in place of a result, the read does not show that nothing was there.
      const isError =
        reply === noReply && answer === undefined && end !== -1 && history.error(end) !== undefined;
      if (type === 'ok' && !isError) this.#addRead(id, end, call, request, reply);
    } else if (type !== 'fail' || isRejected) {
      const changes = changesOf(call, request);
      for (const { value } of changes)
        if (isJsonObject(value) && isEnvelope(value)) this.#envelopeLike.add(canonicalJson(value));
      const outcome = isRejected ? 'rejected' : type === 'ok' ? 'ok' : 'unknown';
      this.#calls.push({
        id,
        f,
        key,
        invokedAt: id,
        completedAt: outcome === 'unknown' ? Infinity : end,
        outcome,
        changes,
        condition,
        entries: undefined,
        version: reply.version,
        revision: this.#returned(reply.revision),
        deleted: reply.deleted,
        isAtomic: undefined,
        page: undefined,
      });
    }
  }

  #readResult(call: Call, end: number): Reply {
    const result = this.#history.value(end) ?? undefined;
    if (result === undefined) return noReply;
    if (this.#history.type(end) !== 'ok') {
      const names = isEcho(result, call.value) ? [] : isJsonObject(result) ? Object.keys(result) : ['value'];
      for (const name of names) this.#onUnchecked(`${name} of a failed call`);
      return noReply;
    }
    const mayBeBare =
      call.f === 'get' && this.#envelopeLike.size > 0 && this.#envelopeLike.has(canonicalJson(result));
    if (mayBeBare && this.#reading.assumes('bareValues')) return { value: result };
    return readReply(call, result, this.#onUnchecked);
  }

  /** What the error of this completion can say about the store. */
  #answersOf(end: number, condition: Condition | undefined, reply: Reply): readonly ErrorMeaning[] {
    const [type, f] = [this.#history.type(end), this.#history.f(end)];
    if (type !== 'fail') return type === 'ok' && f === 'get' && reply.value === undefined ? ['absent'] : none;
    // An adapter returns nothing for an absent key, so its errors mean something else.
    const needsKey = !this.#isFromRun && (f === 'get' || f === 'update' || f === 'delete');
    return [
      ...(condition === undefined ? [] : ['rejected' as const]),
      ...(needsKey && this.#saysAbsent(end) ? ['absent' as const] : []),
    ];
  }

  #saysAbsent(end: number): boolean {
    const error = this.#history.error(end);
    if (error === undefined || meaningOf(error) !== 'absent') return false;
    const subject = errorSubject('errorsAreAnswers', this.#reading.settled, this.#history, end, error);
    return this.#reading.answerFor('errorsAreAnswers', subject) !== false;
  }

  /** The meaning of the completion's error, if it is one of `answers`. Counts an error that is not understood. */
  #readError(end: number, answers: readonly ErrorMeaning[]): ErrorMeaning | undefined {
    const error = this.#history.error(end);
    const type = this.#history.type(end);
    if (error === undefined && !answers.includes('rejected')) return undefined;
    const meaning = meaningOf(error);
    const answer = isNotFound(meaning) ? 'absent' : meaning;
    if (answer !== undefined && answers.includes(answer)) return answer;
    const code = error?.code ?? 'no error code';
    if (answers.includes('rejected')) this.#failures.set(code, (this.#failures.get(code) ?? 0) + 1);
    // An adapter has turned its errors into outcomes, but may have missed a rejection.
    if (this.#isFromRun && !answers.includes('rejected')) return undefined;
    if (!saysNothingOfData(meaning) || type === 'ok')
      this.#ignored.add('error', error === undefined ? 'without a code' : errorName(error));
    return undefined;
  }

  #addRead(id: number, end: number, { f, key = '' }: Call, request: Request, reply: Reply): void {
    const { revision, entries } = f === 'get' ? this.#readGet(key, reply) : this.#readList(request, reply);
    let invokedAt = id;
    if (f === 'list') {
      // A later page shows the snapshot of the first one, and a list at a given revision shows the past.
      if (request.revision !== undefined) invokedAt = -1;
      if (request.token !== undefined || request.revision !== undefined)
        invokedAt = this.#snapshots.get(revision) ?? invokedAt;
      else if (revision !== undefined && !this.#snapshots.has(revision)) this.#snapshots.set(revision, id);
    }
    const read: KvCall = {
      id,
      f,
      key,
      invokedAt,
      completedAt: end,
      outcome: 'ok',
      changes: none,
      condition: undefined,
      entries,
      version: undefined,
      revision,
      deleted: undefined,
      isAtomic: reply.atomic === true || revision !== undefined,
      page: undefined,
    };
    const process = this.#history.process(id) as number;
    this.#calls.push(f === 'list' ? this.#pages.add(read, process, request, reply) : read);
  }

  #readGet(key: string, reply: Reply): Snapshot {
    const { value, version, modRevision } = reply;
    const token = version ?? modRevision;
    if (value === undefined) {
      const hasToken = token !== undefined && token !== '' && Number(token) !== 0;
      if (hasToken && this.#reading.assumes('valuelessGets'))
        return { revision: this.#returned(reply.revision), entries: [this.#entryOf(key, reply)] };
      if (hasToken) this.#onUnchecked('version of an absent key');
      // A client in Go returns 0 if it found nothing.
      return { revision: this.#number(reply.revision) || undefined, entries: none };
    }
    const revision = this.#returned(reply.revision);
    if (revision !== undefined && token === undefined && this.#reading.assumes('keyRevisions'))
      return { revision: undefined, entries: [{ key, value, version, modRevision: revision }] };
    return { revision, entries: [this.#entryOf(key, reply)] };
  }

  #readList(request: Request, reply: Reply): Snapshot {
    const revision = request.revision ?? reply.revision;
    if (revision !== (reply.revision ?? revision)) this.#onUnchecked('revision of a list of the past');
    const entries = reply.entries?.map((each) => this.#entryOf(each.key, each)) ?? none;
    return { revision: this.#returned(revision), entries };
  }

  #entryOf(key: string, { value, version, modRevision }: Reply): Entry {
    return { key, value, version, modRevision: this.#returned(modRevision) };
  }

  #conditionOf(f: string, { ifVersion, ifRevision }: Request): Condition | undefined {
    if (f === 'create') return 'absent';
    if (ifVersion === undefined && ifRevision === undefined) return undefined;
    return { version: ifVersion, modRevision: this.#number(ifRevision) };
  }

  #number(revision: Reply['revision']): number | undefined {
    return revision === undefined ? undefined : this.#scale.numberOf(revision);
  }

  #returned(revision: Reply['revision']): number | undefined {
    return revision === 0 && this.#reading.assumes('zeroIsUnset') ? undefined : this.#number(revision);
  }
}
