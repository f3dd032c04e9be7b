// Checklists, extents and excused events, as gates and campaigns store them.

import * as v from 'valibot';
import { goalKinds, itemStatuses, obstacles } from '../../../checkers/checklist.ts';
import { exceptionKinds } from '../../../checkers/excused-event.ts';
import { evidenceUnits } from '../../../checkers/item-evidence.ts';
import { frameSchema } from '../../run-directory/explanation.ts';

const goal = { kind: v.picklist(goalKinds), name: v.string() };
const item = {
  ...goal,
  status: v.picklist(itemStatuses),
  detail: v.string(),
  obstacle: v.exactOptional(v.picklist(obstacles)),
  evidence: v.exactOptional(v.object({ count: v.number(), unit: v.picklist(evidenceUnits) })),
};

export const goalsShape = v.pipe(v.array(v.object(goal)), v.readonly());
export const checklistShape = v.pipe(v.array(v.object(item)), v.readonly());

export const extentShape = v.object({
  nodes: v.pipe(v.array(v.number()), v.readonly()),
  faults: v.record(v.string(), v.number()),
  operations: v.number(),
});

const exceptionShape = v.object({
  node: v.string(),
  message: v.string(),
  kind: v.picklist(exceptionKinds),
  recurs: v.exactOptional(v.boolean()),
  frames: v.pipe(v.array(v.pick(frameSchema, ['function', 'file', 'line'])), v.readonly()),
});

export const excusedMembers = {
  exception: v.exactOptional(exceptionShape),
  excuse: v.string(),
  signature: v.string(),
  sentence: v.string(),
  reason: v.string(),
  count: v.number(),
};
export const excusedShape = v.pipe(v.array(v.object(excusedMembers)), v.readonly());
