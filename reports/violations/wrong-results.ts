// Shows operations with a wrong result: elements that are lost, invented or repeated, numbers that cannot be, and stale reads.

import type {
  Counterexample,
  ElementFault,
  ElementsEvidence,
  RangeEvidence,
  StaleReadEvidence,
} from '../../checkers/counterexample.ts';
import { operationRef } from '../../checkers/operation-reference.ts';
import { durationText } from '../../checkers/time-text.ts';
import { counterexamplePicture } from '../html/pictures/counterexample-picture.ts';
import { valueText } from '../text/operation-text.ts';
import { countText } from '../text/safe-text.ts';
import type { ShownViolation } from './violation-kinds.ts';

export const wrongResultHint =
  'Bars run from invocation to completion (not to scale). The operation with the cross returned a wrong result.';

export function elements(
  found: Counterexample,
  { elements: listed, total, isDescribed }: ElementsEvidence,
): ShownViolation {
  return {
    reasonsTitle: 'Explanation',
    details: (isWhole) => {
      // The sentence of the violation already has the description.
      if (isDescribed === true) return { title: '', lines: [] };
      const shown = listed.slice(0, isWhole ? 100 : 6);
      const more = total - shown.length;
      return {
        // Not every checker counts its elements, so a total of 1 only says that there is one.
        title: total === 1 ? 'Wrong element' : `${countText(total)} wrong elements of this kind`,
        lines: [...shown.map(elementLine), ...(more > 0 ? [`${countText(more)} more`] : [])],
      };
    },
    picture: (input) => counterexamplePicture(found, input, listed[0]?.addedBy),
    hint: wrongResultHint,
  };
}

const faults: Readonly<Record<ElementFault['fault'], string>> = {
  lost: 'is missing',
  unexpected: 'is unexpected',
  duplicated: 'is a duplicate',
  'out-of-order': 'is out of order',
};

/** `7 is missing in the result of operation 90; it comes from operation 12`. */
function elementLine({ element, fault, addedBy, seenBy }: ElementFault): string {
  const seen = seenBy === undefined ? '' : ` in the result of ${operationRef(seenBy)}`;
  const added = addedBy === undefined ? '' : `; it comes from ${operationRef(addedBy)}`;
  return `${valueText(element)} ${faults[fault]}${seen}${added}`;
}

export function range(
  found: Counterexample,
  { read, found: number, least, most }: RangeEvidence,
): ShownViolation {
  const isRead = found.operations.some(({ id, call }) => id === read && call.f === 'read');
  // Bounds that include the value do not explain why it is wrong.
  const isInRange = Number(number) >= (least ?? -Infinity) && Number(number) <= (most ?? Infinity);
  return {
    reasonsTitle: 'Explanation',
    details: () => ({
      title: `Allowed: ${allowed(least, most)}`,
      lines: isInRange ? [] : [`${operationRef(read)} ${isRead ? 'read' : 'has'} ${number}`],
    }),
    picture: (input) => counterexamplePicture(found, input),
    hint: wrongResultHint,
  };
}

function allowed(least: number | undefined, most: number | undefined): string {
  if (least === undefined) return most === undefined ? 'any number' : `at most ${countText(most)}`;
  if (most === undefined) return `at least ${countText(least)}`;
  return least === most ? countText(least) : `${countText(least)} to ${countText(most)}`;
}

export function staleRead(
  found: Counterexample,
  { read, written, newer, staleFor }: StaleReadEvidence,
): ShownViolation {
  const value = written === undefined ? 'the initial value' : `the value that ${operationRef(written)} wrote`;
  return {
    reasonsTitle: 'Why the read is stale',
    details: () => ({
      title: `Stale by ${durationText(staleFor)}`,
      lines: [
        `${operationRef(read)} read ${value}`,
        `${operationRef(newer)} had replaced it ${durationText(staleFor)} before the read started`,
      ],
    }),
    picture: (input) => counterexamplePicture(found, input, newer),
    hint: 'Bars run from invocation to completion (not to scale). The read with the cross started after the newer write had completed.',
  };
}
