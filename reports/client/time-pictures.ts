// Redraws the pictures of the nodes and the charts for the selected range and for a phone, and selects a range when the mouse drags over one.

import { frame, narrowFrame, type TimeAxis, timeAxis } from '../html/pictures/time-axis.ts';
import { drawTimePicture, type TimePicture } from '../html/pictures/time-picture.ts';
import type { TimeView } from '../html/pictures/time-view.ts';
import type { Operations } from '../timeline/operations.ts';
import type { Window } from '../timeline/timeline-scale.ts';
import { parseElement } from './elements.ts';
import { minDragPixels } from './pointer.ts';
import type { TimelineState } from './timeline-state.ts';

interface Host {
  readonly element: HTMLElement;
  readonly picture: TimePicture | undefined;
  /** The report's own drawing, which also has the operations that a very long run leaves out of the page. */
  readonly whole: Element | null;
  drawnRange: string | undefined;
}

/** As in the style sheet. */
const phone = matchMedia('screen and (max-width: 640px)');

/** A collapsed picture waits until it is opened. */
export function addTimePictures(state: TimelineState): void {
  const { operations } = state;
  const hosts = [...document.querySelectorAll<HTMLElement>('[data-over-time]')].map(
    (element): Host => ({
      element,
      picture: operations.data.pictures?.[Number(element.dataset['overTime'])],
      whole: element.querySelector('svg'),
      drawnRange: undefined,
    }),
  );
  const redraw = (): void => {
    const { range } = state;
    const isNarrow = phone.matches;
    const name = range === undefined && !isNarrow ? undefined : `${range?.from} ${range?.to} ${isNarrow}`;
    for (const host of hosts) {
      const { element, picture, whole } = host;
      if (host.drawnRange === name || picture === undefined || element.closest('details:not([open])'))
        continue;
      const drawn =
        name !== undefined
          ? parseElement(drawTimePicture(picture, viewOf(operations, range))).firstElementChild
          : whole;
      if (drawn !== null) element.querySelector('svg')?.replaceWith(drawn);
      host.drawnRange = name;
    }
  };
  state.page.onSettled(redraw);
  phone.addEventListener('change', redraw);
  for (const { element } of hosts) selectWithMouse(element, state);
}

function axisOf({ data: { end, waitFrom } }: Operations, range: Window | undefined): TimeAxis {
  const dimensions = phone.matches ? narrowFrame : frame;
  return range === undefined
    ? timeAxis(0, end * 1000, { ...dimensions, waitFrom: waitFrom && waitFrom * 1000 })
    : timeAxis(range.from * 1000, range.to * 1000, dimensions);
}

function viewOf(operations: Operations, range: Window | undefined): TimeView {
  const { data, begin, end } = operations;
  return {
    axis: axisOf(operations, range),
    isWhole: range === undefined,
    bands: data.spans.map((span) => ({ ...span, from: span.from * 1000, to: span.to * 1000 })),
    deadline: data.deadline && { x: data.deadline.at * 1000, sentence: data.deadline.sentence },
    completions: (visit) => {
      for (let op = 0; op < operations.length; op++) {
        if (!operations.isCompleted(op)) continue;
        visit(end[op]! * 1000, (end[op]! - begin[op]!) * 1000, operations.outcome(op), operations.f(op));
      }
    },
  };
}

/** A finger scrolls the picture instead. */
function selectWithMouse(host: HTMLElement, state: TimelineState): void {
  const brush = document.createElementNS(host.querySelector('svg')?.namespaceURI ?? null, 'rect');
  brush.setAttribute('class', 'brush');
  brush.setAttribute('height', '100%');
  let start: number | undefined;
  const positionOf = ({ clientX }: PointerEvent): number => {
    const { left = 0, width = 1 } = host.querySelector('svg')?.getBoundingClientRect() ?? {};
    const axis = axisOf(state.operations, state.range);
    return Math.min(axis.right, Math.max(axis.left, ((clientX - left) / width) * axis.width));
  };
  host.addEventListener('pointerdown', (event) => {
    const isOnPicture = event.target instanceof SVGElement;
    if (event.pointerType === 'touch' || event.button !== 0 || !isOnPicture) return;
    start = positionOf(event);
    host.setPointerCapture(event.pointerId);
  });
  host.addEventListener('pointermove', (event) => {
    if (start === undefined) return;
    brush.setAttribute('x', String(Math.min(start, positionOf(event))));
    brush.setAttribute('width', String(Math.abs(positionOf(event) - start)));
    host.querySelector('svg')?.append(brush);
  });
  host.addEventListener('pointerup', (event) => {
    const end = positionOf(event);
    if (start === undefined || Math.abs(end - start) < minDragPixels) return;
    const { timeAt } = axisOf(state.operations, state.range);
    state.show(timeAt(Math.min(start, end)) / 1000, timeAt(Math.max(start, end)) / 1000);
  });
  host.addEventListener('lostpointercapture', () => {
    start = undefined;
    brush.remove();
  });
}
