// Finds the keys that each page of a list covers, and joins consecutive pages, so that no key can be lost between them.

import { canonicalJson, type Json } from '../../../json.ts';
import type { Reading } from '../../../readings/reading.ts';
import type { Reply, Request } from '../kv-calls.ts';
import type { Entry, KvCall, Page } from '../specification/kv-history.ts';

interface RecordedPage {
  readonly list: KvCall;
  readonly request: Request;
  /** Whether more pages follow. */
  readonly isCut: boolean;
  readonly previous: RecordedPage | undefined;
}

/** Stands for the token of a page that says only that there are more. */
const unrecordedToken = true;

export class PageReader {
  /** Maps a page's ID to the previous page's ID. */
  readonly previousPages = new Map<number, number>();
  readonly #reading: Reading;
  /** By the position at which each ended. */
  readonly #cutPages = new Map<string, RecordedPage>();
  /** The pages that continue another one, and that none continues. */
  readonly #lastPages = new Set<RecordedPage>();

  constructor(reading: Reading) {
    this.#reading = reading;
  }

  /** Returns the list with its page, if it is one. */
  add(list: KvCall, process: number, request: Request, reply: Reply): KvCall {
    const { entries = [], key: prefix } = list;
    const { token, after, limit = Infinity } = request;
    const position = (at: Json | undefined, by: number | null): string =>
      canonicalJson([prefix, at ?? null, by]);
    // Another client can only have got a token from the store, but may choose any key to begin after.
    const candidate =
      this.#cutPages.get(position(token ?? after, process)) ??
      (token === undefined
        ? undefined
        : (this.#cutPages.get(position(token, null)) ??
          this.#cutPages.get(position(unrecordedToken, process))));
    const previous = (candidate?.list.completedAt ?? Infinity) < list.id ? candidate : undefined;
    const followsToken = previous !== undefined && token !== undefined;
    const isCut = reply.more ?? (!followsToken && entries.length >= limit);
    if (!isCut && after === undefined && token === undefined) return list;
    const isSameSnapshot =
      previous?.list.isAtomic === true &&
      (list.revision === undefined ? followsToken : list.revision === previous.list.revision);
    const invokedAt = isSameSnapshot ? Math.min(list.invokedAt, previous.list.invokedAt) : list.invokedAt;
    const paged = { ...list, invokedAt, page: this.#pageOf(request, entries, isCut) };
    const page = { list: paged, request, isCut, previous };
    const lastKey = entries.at(-1)?.key;
    if (isCut && lastKey !== undefined) this.#cutPages.set(position(lastKey, process), page);
    if (isCut && reply.token !== undefined)
      this.#cutPages.set(position(reply.token, process), page).set(position(reply.token, null), page);
    else if (isCut) this.#cutPages.set(position(unrecordedToken, process), page);
    if (previous !== undefined) {
      this.previousPages.set(list.id, previous.list.id);
      this.#lastPages.delete(previous);
      this.#lastPages.add(page);
    }
    return paged;
  }

  /** For each sequence of pages: one list of all their keys, which lasts from the first page to the last. */
  joinedLists(): KvCall[] {
    return Array.from(this.#lastPages, (last) => {
      const pages = [last];
      for (let page = last.previous; page !== undefined; page = page.previous) pages.push(page);
      const [first = last] = pages.reverse();
      const entries = pages.flatMap(({ list }) => list.entries?.map(({ key }) => ({ key })) ?? []);
      const isSnapshot = pages.every(({ list }) => list.revision === last.list.revision);
      const revision = isSnapshot ? last.list.revision : undefined;
      return {
        ...last.list,
        invokedAt: pages.reduce((min, { list }) => Math.min(min, list.invokedAt), Infinity),
        entries,
        revision,
        isAtomic: revision !== undefined,
        page: this.#pageOf(first.request, entries, last.isCut),
      };
    });
  }

  /** Undefined for a whole list. */
  #pageOf({ after, token }: Request, entries: readonly Entry[], isCut: boolean): Page | undefined {
    const continues = token !== undefined;
    if (!isCut && !continues && after === undefined) return undefined;
    // An empty page does not say where it begins or ends.
    if ((entries.length === 0 && (isCut || continues)) || this.#reading.assumes('unsortedPages'))
      return { hasUnknownRange: true, after };
    const keys = entries.map(({ key }) => key).sort();
    return { after, first: continues ? keys[0] : undefined, last: isCut ? keys.at(-1) : undefined };
  }
}
