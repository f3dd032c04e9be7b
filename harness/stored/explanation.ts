// Migrates an explanation.json or a minimized.json. Up to 0.10.0, some facts were only in their words. Pure.

import { eachObject, ifObject, type Members, update } from './members.ts';

export function migrateExplanation(stored: unknown): unknown {
  return ifObject(stored, (members) =>
    update(members, {
      explanation: migrateExplanation,
      diagrams: (diagrams) => eachObject(diagrams, migrateDiagram),
    }),
  );
}

function migrateDiagram(diagram: Members): Members {
  const [, number] = /^Operation (\d+)/.exec(String(diagram['title'])) ?? [];
  return update(number === undefined ? diagram : { operation: Number(number), ...diagram }, {
    steps: (steps) => eachObject(steps, migrateStep),
  });
}

function migrateStep(step: Members): Members {
  return String(step['text']).startsWith('start to sync') ? { ...step, isDetail: true } : step;
}
