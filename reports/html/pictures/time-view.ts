// The range of a run that its pictures show, and what they all draw in it.

import type { Completions } from '../../model/operations/time-windows.ts';
import type { Html } from '../escape.ts';
import { type Band, faultBands } from './fault-bands.ts';
import type { TimeAxis } from './time-axis.ts';
import { deadlineMark, type Mark } from './violation-marks.ts';

export interface TimeView {
  readonly axis: TimeAxis;
  /** The axis covers the whole run, so anything after its end is drawn at its edge. */
  readonly isWhole: boolean;
  /** Those of the whole run, so that a picture keeps its height in every range. */
  readonly bands: readonly Band[];
  /** The recovery deadline, if it was missed. Its `x` is a time. */
  readonly deadline: Mark | undefined;
  readonly completions: Completions;
}

export function isInView({ axis, isWhole }: TimeView, from: number, to = from): boolean {
  return isWhole || (to >= axis.from && from <= axis.to);
}

export function bandsInView(view: TimeView, top: number, bottom: number, isShaded = true): Html {
  const bands = view.bands.filter(({ from, to }) => isInView(view, from, to));
  return faultBands(bands, { ...view.axis, top, bottom }, isShaded);
}

export function deadlineInView(view: TimeView, bottom: number): Html | undefined {
  const { axis, deadline } = view;
  return deadline && isInView(view, deadline.x)
    ? deadlineMark({ ...deadline, x: axis.x(deadline.x) }, bottom)
    : undefined;
}
