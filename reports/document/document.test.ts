import { describe, expect, it } from 'vitest';
import { conclusionLooks } from '../html/icons.ts';
import { type Block, type Document, onPage } from './document.ts';
import { markdownText } from './markdown.ts';
import { pageText } from './page.ts';
import { junitText, terminalText } from './plain-text.ts';

const renderers = [terminalText, markdownText, junitText, pageText];
const identity = { workload: 'set', system: 's', environment: 'sim', faults: [], seed: 1 };

function documentOf(blocks: readonly Block[], text = 'plain'): Document {
  return {
    directory: 'out',
    origin: text,
    conclusion: 'valid',
    headline: text,
    reason: text,
    sentence: `VALID: ${text}`,
    warnings: [text],
    advice: [text],
    tests: [
      { id: 'a', look: conclusionLooks.valid, name: text, scope: text, time: '1s', note: text, failures: [] },
    ],
    details: [],
    lead: [],
    answer: [{ id: 'all', title: 'All', blocks }],
    cases: [{ ...identity, startedAt: '', ms: 0, properties: {}, blocks: [] }],
  };
}

/** One block of each kind that has text, with a number of its own. */
function blocksWith(text: string): readonly Block[] {
  const look = { mark: 'dash', word: 'not checked', tone: 'plain' } as const;
  return [
    { kind: 'paragraph', text: `${text}0` },
    { kind: 'list', rows: [[{ code: `${text}1` }], [{ text: `${text}2`, run: 'a' }]] },
    { kind: 'facts', facts: { Name: `${text}3` } },
    {
      kind: 'statuses',
      subject: 'Item',
      rows: [{ name: `${text}4`, status: 'not checked', detail: `${text}5` }],
    },
    { kind: 'paragraph', text: [{ code: `${text}6` }] },
    { kind: 'details', summary: 'More', blocks: [{ kind: 'command', label: 'Run', text: `${text}7` }] },
    { kind: 'entry', title: `${text}8`, look, blocks: [{ kind: 'log', node: 'n1', lines: [`${text}9`] }] },
  ];
}

describe.each(renderers)('%o', (render) => {
  it('shows every kind of block', () => {
    const numbers = render(documentOf(blocksWith('Word'))).match(/(?<=Word)\d/g);
    expect(numbers?.join('')).toBe('0123456789');
  });

  it('shows a detail only where it belongs', () => {
    expect(render(documentOf([{ kind: 'paragraph', text: 'Detail', ...onPage }])).includes('Detail')).toBe(
      render === pageText,
    );
  });

  it('shows every warning, and leaves the details to the page and junit.xml', () => {
    const details = [{ id: 'more', title: 'More', blocks: ['Detail'] }];
    const text = render({ ...documentOf([]), warnings: ['Beware'], details });
    expect(text).toContain('Beware');
    expect(text.includes('Detail')).toBe(render === pageText || render === junitText);
  });

  it('keeps recorded text as text', () => {
    const hostile = '<img src=x>\n::error::a ##[error]b \u001b[2J';
    const text = render(documentOf(blocksWith(hostile), hostile));
    for (const markup of ['\u001b', '##[']) expect(text).not.toContain(markup);
    if (render === terminalText) expect(text).not.toMatch(/^\s*::error/m);
    else expect(text.replaceAll(/```[^]*?```|`.*`/g, '')).not.toContain('<img');
  });
});

it('the terminal counts the entries that it leaves out, but lists all that was not checked', () => {
  const look = { mark: 'dash', word: 'not checked', tone: 'plain' } as const;
  const names = Array.from({ length: 12 }, (_, i) => `item ${i}`);
  const text = terminalText(
    documentOf([
      ...names.map((title): Block => ({ kind: 'entry', title: `entry of ${title}`, look, blocks: [] })),
      {
        kind: 'statuses',
        subject: 'Item',
        rows: names.map((name) => ({ name, status: 'not checked', detail: 'why' })),
      },
    ]),
  );
  expect(text.match(/entry of/g)).toHaveLength(5);
  expect(text).toContain('7 more in the report.');
  expect(text.match(/not checked/g)).toHaveLength(12);
});
