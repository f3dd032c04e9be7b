import type { LoadedHistory } from '../../history/history-reader.ts';
import { canonicalJson } from '../../json.ts';
import { elementsRead } from '../../objects/set/elements-read.ts';
import { plural } from '../../plural.ts';

/** Applies `--allow duplicated` to the reads of a set, so that its checker still checks everything else. */
export function withoutRepeatedElements(loaded: LoadedHistory): LoadedHistory {
  let reads = 0;
  const history = loaded.history.changed((op) => {
    const elements = (op.type === 'ok' && op.f === 'read' && elementsRead(op.value)) || [];
    const distinct = new Map(elements.map((element) => [canonicalJson(element), element]));
    if (distinct.size === elements.length) return op;
    reads++;
    return { ...op, value: [...distinct.values()] };
  });
  return {
    ...loaded,
    history,
    notes: [...loaded.notes, `allowed: ${plural(reads, 'read')} with duplicated elements`],
  };
}
