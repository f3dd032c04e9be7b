import type { History } from '../../history/history.ts';
import type { CallReader } from './known-calls.ts';

/** Renames functions. `names` maps other tools' names to Faultline's. */
export function functionNames(names: Readonly<Record<string, string>>): CallReader {
  return (loaded) => {
    const found = Object.keys(names).filter((name) => hasFunction(loaded.history, name));
    if (found.length === 0) return loaded;
    const notes = found.map((name) => `${name} is treated as ${names[name]}`);
    return { ...loaded, history: loaded.history.withFunctions(names), notes: [...loaded.notes, ...notes] };
  };
}

function hasFunction(history: History, name: string): boolean {
  const { columns, dictionary } = history.raw;
  const number = dictionary.intern(name);
  // The native scan is much faster, and most names do not occur.
  return (
    columns.f.includes(number) && columns.f.some((f, index) => f === number && !history.isNemesis(index))
  );
}
