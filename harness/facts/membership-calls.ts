// What the `membership` fault leaves in a history.

/** Stored histories are read by this reason. */
export const noneRemoved = 'no node was removed';

export const membershipCalls = { from: ['shrink', 'shrink-twice', 'shrink-cut-off'], to: ['grow'] };
