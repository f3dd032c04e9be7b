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
