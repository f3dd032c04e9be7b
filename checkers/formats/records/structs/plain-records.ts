// The one list of steps that the records of whole calls take, whether they are rows of a table, JSON objects or EDN maps.

import { casFields } from './cas-fields.ts';
import { flags, flagsNamedLikeTimes } from './flags.ts';
import { keywordWords } from './keyword-words.ts';
import { kindAsFunction } from './kind-as-function.ts';
import { nestedStructs } from './nested-structs.ts';
import { numberedFunctions } from './numbered-functions.ts';
import type { RecordStep } from './record-fields.ts';
import { unnamedOutcomes } from './unnamed-outcomes.ts';
import { unnamedResults } from './unnamed-results.ts';
import { unusedResults } from './unused-results.ts';
import { versionedPuts } from './versioned-puts.ts';

/** Each step may rely on those before it. The fast path in scan/scan-calls.ts must reject the records that a step changes. */
const steps: readonly RecordStep[] = [
  keywordWords,
  nestedStructs,
  kindAsFunction,
  flagsNamedLikeTimes,
  numberedFunctions,
  unnamedOutcomes,
  unnamedResults,
  flags,
  casFields,
  unusedResults,
  versionedPuts,
];

export const plainRecords: RecordStep = (records, context, lines) =>
  steps.reduce((read, step) => step(read, context, lines), records);
