import type { History } from '../../history/history.ts';
import { hasOperation } from '../../history/operation-kinds.ts';
import type { CallReader } from './known-calls.ts';

/** Renames functions. `names` maps other tools' names to Faultline's. */
export function functionNames(names: Readonly<Record<string, string>>): CallReader {
  // Several models are tried on the same history, and each new copy would be classified again.
  const copies = new WeakMap<History, History>();
  return (loaded) => {
    const found = Object.keys(names).filter((name) => hasOperation(loaded.history, ({ f }) => f === name));
    if (found.length === 0) return loaded;
    const notes = found.map((name) => `${name} is treated as ${names[name]}`);
    const history = copies.get(loaded.history) ?? loaded.history.withFunctions(names);
    copies.set(loaded.history, history);
    return { ...loaded, history, notes: [...loaded.notes, ...notes] };
  };
}
