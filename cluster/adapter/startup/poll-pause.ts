// How often a starting node is asked whether it is ready.

const shortPauseMs = 50;
const longPauseMs = 1_000;
/** About 20 seconds of them. */
const maxShortPauses = 400;

/** In the simulator, the attempts are the whole cost of waiting for a node that never gets ready, so they become rare. */
export function pollPauseMs(attempts: number): number {
  return attempts <= maxShortPauses ? shortPauseMs : longPauseMs;
}
