// Events state every outcome and client, even where their source did not. A converted file says so in its first op, and then gets the
// questions of its source.

import type { LoadedHistory } from '../../history/history-reader.ts';
import { isJsonObject, type Json } from '../../json.ts';

/** Undefined if the events say it all. */
export function sourceMarkOf(loaded: LoadedHistory): Json | undefined {
  const mark = {
    ...(loaded.hasWholeOperations && { 'whole-operations': true }),
    ...(loaded.areSuccessesAssumed && { 'assumed-successes': true }),
    ...(loaded.areClientsUnknown && { 'unknown-clients': true }),
    ...(loaded.guessedFunctions !== undefined && { 'guessed-functions': loaded.guessedFunctions }),
    ...(loaded.truncated && { truncated: true }),
  };
  return Object.keys(mark).length === 0 ? undefined : mark;
}

export function withSourceMark(loaded: LoadedHistory, mark: Json | undefined): LoadedHistory {
  if (!isJsonObject(mark)) return loaded;
  const guessedFunctions = mark['guessed-functions'];
  return {
    ...(mark['whole-operations'] === true && { hasWholeOperations: true }),
    ...(mark['assumed-successes'] === true && { areSuccessesAssumed: true }),
    ...(mark['unknown-clients'] === true && { areClientsUnknown: true }),
    ...(typeof guessedFunctions === 'string' && { guessedFunctions }),
    ...(mark['truncated'] === true && { truncated: { line: loaded.history.length + 1, text: '' } }),
    ...loaded,
  };
}
