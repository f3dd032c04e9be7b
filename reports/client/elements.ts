// Creates DOM elements. Text from a run is always escaped or a text node, never markup.

import type { Html } from '../html/escape.ts';

export function createElement<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  attributes: Readonly<Record<string, string>> = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Name] {
  const created = document.createElement(name);
  for (const [attribute, value] of Object.entries(attributes)) created.setAttribute(attribute, value);
  created.append(...children);
  return created;
}

export function button(text: string, title: string, action: () => void): HTMLButtonElement {
  const created = createElement('button', { type: 'button', title }, text);
  created.addEventListener('click', action);
  return created;
}

/** Parses escaped markup and returns its first element. */
export function parseElement({ markup }: Html): Element {
  const [first] = new DOMParser().parseFromString(markup, 'text/html').body.children;
  if (first === undefined) throw new Error('the markup has no element');
  return first;
}

export function labelled(name: string, control: HTMLElement, className = 'tool'): HTMLElement {
  return createElement(
    'span',
    { class: className },
    createElement('label', { for: control.id }, name),
    control,
  );
}

/** Leaves a field alone that has the value already, so that its caret stays in place. */
export function showValue(control: HTMLInputElement | HTMLSelectElement, value: string): void {
  if (control.value !== value) control.value = value;
}

/** Replaces the children of `host` if they differ. A link or a scrolling area that had the focus passes it to its successor. */
export function redraw(host: HTMLElement, ...children: readonly Node[]): void {
  const old = host.childNodes;
  if (old.length === children.length && children.every((child, i) => child.isEqualNode(old[i] ?? null)))
    return;
  const focused = host.contains(document.activeElement) ? document.activeElement : null;
  host.replaceChildren(...children);
  if (focused === null) return;
  const candidates = [...host.querySelectorAll<HTMLElement>('a, [tabindex]')];
  const successor = candidates.find((each) => each.getAttribute('href') === focused.getAttribute('href'));
  (successor ?? candidates[0])?.focus();
}
