// Merges the steps of the operations that `why` followed into one sequence. Pure.

import type { Evidence, Step } from '../../../harness/run-directory/explanation.ts';

export interface MergedStep {
  readonly step: Step;
  /** The numbers of the operations that it belongs to. A power loss or a batched write may have several. */
  readonly operations: readonly string[];
  /** A request, a reply, a step that the cause names, or one that is certain and no mere detail. */
  readonly isEssential: boolean;
}

export function isClientMessage({ kind, from, to }: Step): boolean {
  return kind === 'message' && (from === undefined || to === undefined);
}

/** A node's message to itself is one too. */
function isDetail({ kind, from, to, isDetail: isMarked }: Step): boolean {
  return kind === 'message' ? from === to : isMarked === true;
}

/** A node's call has a moment of its own. Clients take no simulated time, so only their messages can coincide. */
function identityOf({ time, kind, from, to }: Step, operation: string): string {
  return JSON.stringify([time, kind, from ?? operation, to]);
}

export function isSameStep(a: Step, b: Step): boolean {
  return identityOf(a, '') === identityOf(b, '');
}

/** In order of time. */
export function mergedSteps({ diagrams, highlights, elections = [] }: Evidence): readonly MergedStep[] {
  const merged = new Map<string, Omit<MergedStep, 'isEssential'>>();
  for (const [index, diagram] of diagrams.entries()) {
    const operation = String(diagram.operation ?? index + 1);
    for (const [position, step] of diagram.steps.entries()) {
      const identity = identityOf(step, `${operation} ${position}`);
      const known = merged.get(identity);
      if (known === undefined || (known.step.isUncertain && !step.isUncertain))
        merged.set(identity, { step, operations: [operation] });
      else if (known.step.isUncertain === step.isUncertain)
        merged.set(identity, {
          step: step.text.length > known.step.text.length ? step : known.step,
          operations: [...new Set([...known.operations, operation])],
        });
    }
  }
  const steps = [...merged.values()];
  const others = highlights.filter(({ step }) => !steps.some((each) => isSameStep(each.step, step)));
  const ofNoOperation = [...others.map(({ step }) => step), ...elections];
  return [...steps, ...ofNoOperation.map((step) => ({ step, operations: [] }))]
    .map(({ step, operations }) => ({
      step,
      operations,
      isEssential:
        !(step.isUncertain || isDetail(step)) ||
        isClientMessage(step) ||
        highlights.some((each) => isSameStep(each.step, step)),
    }))
    .sort((a, b) => a.step.time - b.step.time);
}
