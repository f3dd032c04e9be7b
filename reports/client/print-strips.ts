// Prints a picture that is too wide for the paper as strips below each other, each with the row names.

import { frame } from '../html/pictures/time-axis.ts';
import { createElement } from './elements.ts';

/** A picture up to this width is still readable when it is scaled down to the paper. */
const maxWholeWidth = 1.15 * frame.width;
/** A label that one strip cuts off is whole in the next. */
const overlap = 120;
const maxStrips = 8;

export function addPrintStrips(): void {
  removePrintStrips();
  for (const picture of document.querySelectorAll<SVGSVGElement>('.scroll svg.picture:not(.on-narrow *)')) {
    const scroller = picture.closest('.scroll');
    if (scroller === null || picture.viewBox.baseVal.width <= maxWholeWidth) continue;
    const names = scroller.querySelector<SVGSVGElement>('.row-names svg');
    scroller.before(createElement('div', { class: 'strips on-paper' }, ...stripsOf(picture, names)));
  }
}

export function removePrintStrips(): void {
  for (const strips of document.querySelectorAll('.strips')) strips.remove();
}

/** Of a very wide picture, only the strips around its selected operation or its culprit. */
function stripsOf(picture: SVGSVGElement, names: SVGSVGElement | null): Element[] {
  const step = frame.width - (names?.viewBox.baseVal.width ?? 0) - overlap;
  const count = Math.ceil((picture.viewBox.baseVal.width - frame.width) / step) + 1;
  const mark = picture.querySelector('[data-selected], [data-culprit] text');
  const marked = Math.floor(Number(mark?.getAttribute('x') ?? 0) / step);
  const first = Math.max(0, Math.min(count - maxStrips, marked - maxStrips / 2));
  const shown = Math.min(count, maxStrips);
  const omitted = shown < count ? ` Only parts ${first + 1} to ${first + shown} are printed.` : '';
  const note = `This picture is cut into ${count} overlapping parts, from left to right.${omitted}`;
  return [
    createElement('p', { class: 'quiet' }, note),
    ...Array.from({ length: shown }, (_, i) => strip(picture, names, (first + i) * step)),
  ];
}

function strip(picture: SVGSVGElement, names: SVGSVGElement | null, left: number): SVGSVGElement {
  const { height } = picture.viewBox.baseVal;
  const copy = picture.cloneNode(true) as SVGSVGElement;
  copy.setAttribute('viewBox', `${left} 0 ${frame.width} ${height}`);
  copy.setAttribute('width', String(frame.width));
  copy.setAttribute('height', String(height));
  if (names === null) return copy;
  const group = document.createElementNS(picture.namespaceURI, 'g');
  group.setAttribute('transform', `translate(${left})`);
  group.append(...names.cloneNode(true).childNodes);
  copy.append(group);
  return copy;
}
