// Fills in what the first versions did not write to a scorecard's scorecard.json, which has always had format 1. Pure.

import { eachObject, ifObject, type Members, update } from './members.ts';
import { withReason } from './verdict-sentence.ts';

export function migrateScorecard(stored: unknown): unknown {
  return ifObject(stored, (scorecard) => update(scorecard, { rows: (rows) => eachObject(rows, migrateRow) }));
}

function migrateRow(row: Members): Members {
  return update(row, { results: (results) => eachObject(results, migrateResult) });
}

function migrateResult(result: Members): Members {
  return update(withReason(result), {
    rounds: (rounds) => eachObject(rounds, (round) => ({ hitMajority: false, ...round })),
  });
}
