// Checklists and excused events, as gates and campaigns store them.

import * as v from 'valibot';
import { goalKinds, itemStatuses, obstacles } from '../../../checkers/checklist.ts';

const goal = { kind: v.picklist(goalKinds), name: v.string() };
const item = {
  ...goal,
  status: v.picklist(itemStatuses),
  detail: v.string(),
  obstacle: v.exactOptional(v.picklist(obstacles)),
};

export const goalsShape = v.pipe(v.array(v.object(goal)), v.readonly());
export const checklistShape = v.pipe(v.array(v.object(item)), v.readonly());

export const excusedMembers = {
  excuse: v.string(),
  signature: v.string(),
  sentence: v.string(),
  reason: v.string(),
  count: v.number(),
};
export const excusedShape = v.pipe(v.array(v.object(excusedMembers)), v.readonly());
