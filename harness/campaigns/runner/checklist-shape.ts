// Items and extents, as gates and campaigns store them.

import * as v from 'valibot';
import { type Checklist, goalKinds, obstacles } from '../../../checkers/checklist.ts';
import { exceptionKinds } from '../../../checkers/excused-event.ts';
import { evidenceUnits } from '../../../checkers/item-evidence.ts';
import { remarkLevels } from '../../../checkers/remark.ts';
import { gapKinds } from '../../../checkers/unchecked-item.ts';
import { frameSchema } from '../../run-directory/explanation.ts';

const goal = { kind: v.picklist(goalKinds), name: v.string() };
const described = { ...goal, detail: v.string() };
const evidenceShape = v.object({
  count: v.number(),
  unit: v.picklist(evidenceUnits),
  longestMs: v.exactOptional(v.number()),
  longestOutageMs: v.exactOptional(v.number()),
});
const item = v.variant('status', [
  v.object({
    ...described,
    status: v.literal('met'),
    evidence: v.exactOptional(evidenceShape),
  }),
  v.object({ ...described, status: v.literal('violated') }),
  v.object({
    ...described,
    status: v.literal('not-shown'),
    obstacle: v.exactOptional(v.picklist(obstacles)),
  }),
]);

export const goalsShape = v.pipe(v.array(v.object(goal)), v.readonly());
export const checklistShape = v.pipe(
  v.array(item),
  v.transform((items): Checklist => items),
);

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
  status: v.literal('excused'),
  level: v.picklist(remarkLevels),
  exception: v.exactOptional(exceptionShape),
  excuse: v.string(),
  signature: v.string(),
  sentence: v.string(),
  reason: v.string(),
  count: v.number(),
};
export const excusedShape = v.pipe(v.array(v.object(excusedMembers)), v.readonly());

const omissionShape = v.object({
  status: v.literal('unchecked'),
  level: v.picklist(remarkLevels),
  kind: v.picklist(gapKinds),
  name: v.string(),
  why: v.string(),
  closedBy: v.exactOptional(v.object(goal)),
  isOfMachine: v.exactOptional(v.literal(true)),
  isInHeadline: v.exactOptional(v.literal(true)),
});
export const omissionsShape = v.pipe(v.array(omissionShape), v.readonly());
