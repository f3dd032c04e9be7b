// The pictures that share the run's time axis. Each is described by plain data, so that the page's script can draw it for any range.

import type { Html } from '../escape.ts';
import { type NodesPicture, nodesPicture } from './nodes-picture.ts';
import { type PerformanceChart, performanceChart } from './performance-chart.ts';
import { type StatusChart, statusChart } from './status-chart.ts';
import type { TimeView } from './time-view.ts';

export type TimePicture = NodesPicture | PerformanceChart | StatusChart;

export function drawTimePicture(picture: TimePicture, view: TimeView): Html {
  if (picture.kind === 'nodes') return nodesPicture(picture, view);
  return picture.kind === 'status' ? statusChart(picture, view) : performanceChart(picture, view);
}
