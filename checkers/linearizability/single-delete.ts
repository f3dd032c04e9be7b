// Gives a register that is deleted once a state of its own for "deleted", so that each state has one writer again.
//
// A read of the initial state may have seen the start or the delete. Let T be the first completion of any other operation. A read
// that began after T follows a change in every order, so it saw the delete. One that began before T is preceded only by reads of its
// own kind, and moving all of those to the front keeps an order legal. The same holds for every prefix of the history.

import { INITIAL, type Moves, NEVER, NONE } from './subhistory.ts';

/** Returns its input unless exactly one operation restores the initial state, and only reads need that state. */
export function withDeletedState(moves: Moves): Moves {
  const { needs, leaves, invoked, completed, states: deleted } = moves;
  const deleteRow = leaves.indexOf(INITIAL);
  if (deleteRow === -1 || deleteRow !== leaves.lastIndexOf(INITIAL)) return moves;
  let changedAt = NEVER;
  for (let row = 0; row < needs.length; row++) {
    if (needs[row] !== INITIAL) changedAt = Math.min(changedAt, completed[row]!);
    else if (leaves[row] !== NONE) return moves;
  }
  return {
    needs: needs.map((state, row) => (state === INITIAL && invoked[row]! > changedAt ? deleted : state)),
    leaves: leaves.with(deleteRow, deleted),
    invoked,
    completed,
    states: deleted + 1,
  };
}
