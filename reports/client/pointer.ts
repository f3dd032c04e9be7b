// Pointer control of the timeline. On the timeline, dragging moves the window, Ctrl with the wheel zooms, and a click selects
// an operation. On the picture of the whole run, dragging selects a window.

import type { ViewState } from './view-state.ts';

/** A pointer that moves fewer pixels than this is a click. */
const minDrag = 4;

/** `timeAt`: the time at a distance in pixels from the left edge. */
export function panWithPointer(host: HTMLElement, state: ViewState, timeAt: (x: number) => number): void {
  let grabbed: { readonly time: number; readonly x: number; readonly op: string | undefined } | undefined;
  host.addEventListener('pointerdown', (event) => {
    const x = placeIn(host, event);
    const bar = (event.target as Element).closest<SVGElement>('[data-op]');
    grabbed = { time: timeAt(x), x, op: bar?.dataset['op'] };
  });
  host.addEventListener('pointermove', (event) => {
    const x = placeIn(host, event);
    if (grabbed === undefined || Math.abs(x - grabbed.x) < minDrag) return;
    host.setPointerCapture(event.pointerId);
    grabbed = { ...grabbed, x: Number.NaN, op: undefined };
    const by = grabbed.time - timeAt(x);
    state.show(state.from + by, state.to + by);
  });
  host.addEventListener('pointerup', () => {
    if (grabbed?.op !== undefined) state.select(Number(grabbed.op));
    grabbed = undefined;
  });
  host.addEventListener('pointercancel', () => (grabbed = undefined));
  host.addEventListener('dblclick', (event) => state.zoom(0.25, timeAt(placeIn(host, event))));
  host.addEventListener(
    'wheel',
    (event) => {
      if (event.ctrlKey || event.shiftKey) {
        event.preventDefault();
        state.zoom(event.deltaY + event.deltaX > 0 ? 1.25 : 0.8, timeAt(placeIn(host, event)));
      } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
        event.preventDefault();
        state.pan(event.deltaX / host.clientWidth);
      }
    },
    { passive: false },
  );
}

/** A drag selects a window, and a click moves the window there. */
export function selectRangeWithPointer(
  host: HTMLElement,
  state: ViewState,
  timeAt: (x: number) => number,
): void {
  let begun: { readonly time: number; readonly x: number } | undefined;
  host.addEventListener('pointerdown', (event) => {
    begun = { time: timeAt(placeIn(host, event)), x: event.clientX };
    host.setPointerCapture(event.pointerId);
  });
  host.addEventListener('pointermove', (event) => {
    if (begun === undefined || Math.abs(event.clientX - begun.x) < minDrag) return;
    const time = timeAt(placeIn(host, event));
    state.show(Math.min(begun.time, time), Math.max(begun.time, time));
  });
  host.addEventListener('pointerup', (event) => {
    if (begun !== undefined && Math.abs(event.clientX - begun.x) < minDrag) {
      const half = (state.to - state.from) / 2;
      state.show(begun.time - half, begun.time + half);
    }
    begun = undefined;
  });
  host.addEventListener('pointercancel', () => (begun = undefined));
}

function placeIn(host: HTMLElement, event: MouseEvent): number {
  return event.clientX - host.getBoundingClientRect().left;
}
