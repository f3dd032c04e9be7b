import { hasOperation } from '../../history/operation-kinds.ts';
import type { CallReader } from './known-calls.ts';

/** Renames functions. `names` maps other tools' names to Faultline's. */
export function functionNames(names: Readonly<Record<string, string>>): CallReader {
  return (loaded) => {
    const found = Object.keys(names).filter((name) => hasOperation(loaded.history, ({ f }) => f === name));
    if (found.length === 0) return loaded;
    const notes = found.map((name) => `${name} is treated as ${names[name]}`);
    return { ...loaded, history: loaded.history.withFunctions(names), notes: [...loaded.notes, ...notes] };
  };
}
