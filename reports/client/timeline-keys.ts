// The timeline's keyboard shortcuts.

import { KeyHistory } from '../timeline/key-history.ts';
import type { TimelineState } from './timeline-state.ts';

type Actions = Readonly<Record<string, () => void>>;

/** Shortcuts that select operations. They work in the view of all keys and in that of one. */
export function selectionKeys(state: TimelineState): Actions {
  return {
    '[': () => selectNeighbor(state, -1),
    ']': () => selectNeighbor(state, 1),
    Escape: () => state.select(undefined),
  };
}

/** Shortcuts that move the window and the rows. */
export function movementKeys(state: TimelineState): Actions {
  return {
    ArrowLeft: () => state.pan(-0.15),
    ArrowRight: () => state.pan(0.15),
    ArrowUp: () => state.scrollRows(-1),
    ArrowDown: () => state.scrollRows(1),
    '+': () => state.zoom(0.5),
    '=': () => state.zoom(0.5),
    '-': () => state.zoom(2),
    '0': () => state.show(0, state.runDuration),
    '{': () => selectInNextRow(state, -1),
    '}': () => selectInNextRow(state, 1),
  };
}

/** The shortcuts work while the focus is within `host`, except in a field. */
export function bindKeys(host: HTMLElement, actions: Actions): void {
  host.addEventListener('keydown', (event) => {
    const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLSelectElement;
    // Many layouts have brackets on AltGr, which Windows reports as Ctrl+Alt.
    const isModified =
      (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph');
    const action = actions[event.key];
    if (isTyping || isModified || action === undefined) return;
    event.preventDefault();
    action();
  });
}

/** Selects the previous or next operation of the same key or row, or without a selection the first one in the window. */
function selectNeighbor(state: TimelineState, step: 1 | -1): void {
  const { operations, selected, rows, from, to } = state;
  if (selected === undefined) return state.select(operations.between(from, to)[0]);
  if (state.isKeyView) {
    const { shown } = new KeyHistory(operations, selected);
    return state.select(shown[shown.indexOf(selected) + step] ?? selected);
  }
  for (let op = selected + step; op >= 0 && op < operations.length; op += step) {
    if (rows.row[op] === rows.row[selected]) return state.select(op);
  }
}

/** Selects the operation nearest in time in the next row above or below that has one in the window. */
function selectInNextRow(state: TimelineState, step: 1 | -1): void {
  const { operations, selected, rows, from, to } = state;
  if (selected === undefined) return selectNeighbor(state, step);
  const rowsAway = (op: number): number => (rows.row[op]! - rows.row[selected]!) * step;
  const timeAway = (op: number): number => Math.abs(operations.begin[op]! - operations.begin[selected]!);
  const [nearest = selected] = operations
    .between(from, to, (op) => rowsAway(op) > 0)
    .sort((a, b) => rowsAway(a) - rowsAway(b) || timeAway(a) - timeAway(b));
  state.select(nearest);
}
