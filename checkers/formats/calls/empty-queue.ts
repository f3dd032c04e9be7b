import { completionsWhere } from '../../history/operation-kinds.ts';
import { sameValue } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { readableJson } from '../../readable-json.ts';
import type { CallReader } from './known-calls.ts';

const markers = new Set([':exhausted', ':empty']);
const removalFunctions = new Set(['dequeue', 'drain']);

/** Some clients return a keyword when the queue is empty. Removes that value from such calls. */
export const emptyQueue: CallReader = (loaded) => {
  const { history } = loaded;
  const marked: number[] = [];
  const ends = completionsWhere(
    history,
    ({ f, outcome, result }) => removalFunctions.has(f) && outcome === 'ok' && result === 'string',
  );
  for (const index of ends) {
    const value = history.value(index);
    // JSON keywords have no colon. A drain returns a list, so a string that it returns must be a keyword.
    const name =
      history.f(index) === 'drain' && typeof value === 'string' ? `:${value.replace(/^:/, '')}` : value;
    if (typeof name === 'string' && markers.has(name)) marked.push(index);
  }
  const [first] = marked;
  if (first === undefined) return loaded;
  const text = history.value(first);
  const added = history.opsWhere(({ f, value }) => f === 'enqueue' && sameValue(value, text));
  if (added.length > 0) return loaded;
  const note = `${bare(readableJson(text ?? null))} is treated as an empty queue`;
  return { ...loaded, history: history.withoutValues(marked), notes: [...loaded.notes, note] };
};
