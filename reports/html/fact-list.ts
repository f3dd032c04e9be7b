// A row of labeled figures.

import { type Content, type Html, html } from './escape.ts';

export function factList(facts: readonly (readonly [string, Content])[]): Html {
  return html`<dl class="facts">${facts.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}
