// Pointer controls. On the timeline, dragging pans, Ctrl+wheel zooms, and a click selects an operation. On
// the overview of the whole run, dragging selects a window.

import type { TimelineState } from './timeline-state.ts';

/** A pointer that moves fewer pixels than this is a click. */
export const minDragPixels = 4;

/** `timeAt` converts a distance in pixels from the left edge to a time. */
export function panWithPointer(host: HTMLElement, state: TimelineState, timeAt: (x: number) => number): void {
  let grabbed: { readonly time: number; readonly x: number; readonly op: string | undefined } | undefined;
  host.addEventListener('pointerdown', (event) => {
    const x = offsetIn(host, event);
    const bar = (event.target as Element).closest<SVGElement>('[data-op]');
    grabbed = { time: timeAt(x), x, op: bar?.dataset['op'] };
  });
  host.addEventListener('pointermove', (event) => {
    const x = offsetIn(host, event);
    if (grabbed === undefined || Math.abs(x - grabbed.x) < minDragPixels) return;
    host.setPointerCapture(event.pointerId);
    grabbed = { ...grabbed, x: Number.NaN, op: undefined };
    const delta = grabbed.time - timeAt(x);
    state.show(state.from + delta, state.to + delta);
  });
  host.addEventListener('pointerup', () => {
    if (grabbed?.op !== undefined) state.select(Number(grabbed.op));
    grabbed = undefined;
  });
  host.addEventListener('pointercancel', () => (grabbed = undefined));
  host.addEventListener('dblclick', (event) => state.zoom(0.25, timeAt(offsetIn(host, event))));
  host.addEventListener(
    'wheel',
    (event) => {
      if (event.ctrlKey || event.shiftKey) {
        event.preventDefault();
        state.zoom(event.deltaY + event.deltaX > 0 ? 1.25 : 0.8, timeAt(offsetIn(host, event)));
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
  state: TimelineState,
  timeAt: (x: number) => number,
): void {
  let dragStart: { readonly time: number; readonly x: number } | undefined;
  host.addEventListener('pointerdown', (event) => {
    dragStart = { time: timeAt(offsetIn(host, event)), x: event.clientX };
    host.setPointerCapture(event.pointerId);
  });
  host.addEventListener('pointermove', (event) => {
    if (dragStart === undefined || Math.abs(event.clientX - dragStart.x) < minDragPixels) return;
    const time = timeAt(offsetIn(host, event));
    state.show(Math.min(dragStart.time, time), Math.max(dragStart.time, time));
  });
  host.addEventListener('pointerup', (event) => {
    if (dragStart !== undefined && Math.abs(event.clientX - dragStart.x) < minDragPixels) {
      const half = (state.to - state.from) / 2;
      state.show(dragStart.time - half, dragStart.time + half);
    }
    dragStart = undefined;
  });
  host.addEventListener('pointercancel', () => (dragStart = undefined));
}

function offsetIn(host: HTMLElement, event: MouseEvent): number {
  return event.clientX - host.getBoundingClientRect().left;
}
