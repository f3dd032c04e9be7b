import { describe, expect, it } from 'vitest';
import { array, assert, constantFrom, integer, property, string } from '../../checkers/fast-check.fixture.ts';
import { escaped, html, prose, svgProse } from './escape.ts';

describe('the conversion of text to markup', () => {
  it('text in markup is escaped, markup is not, and undefined adds nothing', () => {
    expect(
      html`<p title="${'"\'<&>'}">${'<b>'}${html`<i>${1}</i>`}${undefined}${['a', html`<br>`]}</p>`.markup,
    ).toBe('<p title="&quot;&#39;&lt;&amp;&gt;">&lt;b&gt;<i>1</i>a<br></p>');
  });

  it('escaped text never has an angle bracket, a quote, a control character or a lone surrogate', async () => {
    await assert(
      property(string({ unit: 'binary' }), array(integer({ min: 0, max: 0xffff })), (text, units) => {
        const markup = escaped(text + String.fromCharCode(...units));
        expect(markup).not.toMatch(
          // oxlint-disable-next-line no-control-regex
          /[<>"'\u0000-\u0008\u000b-\u001f\u202a-\u202e\u2066-\u2069]|\p{Surrogate}/u,
        );
        expect(markup).not.toMatch(/&(?!amp;|lt;|gt;|quot;|#39;)/);
      }),
    );
  });

  it('right-to-left runs are isolated together with the text between them', () => {
    expect(prose('read "שלום עולם" 5 times').markup).toBe('read &quot;<bdi>שלום עולם</bdi>&quot; 5 times');
    expect(svgProse('א→1').markup).toBe('<tspan unicode-bidi="isolate">א</tspan>→1');
  });

  it('a name in backticks is code, and any other backtick is text', () => {
    expect(prose('set `raft: true`.').markup).toBe('set <code><bdi>raft: true</bdi></code>.');
    expect(prose('a`b`c `<i>` `').markup).toBe('a`b`c `&lt;i&gt;` `');
  });

  it('isolation never breaks an entity or adds other markup', async () => {
    await assert(
      property(array(constantFrom('א', 'ب', '&', '<', '"', ' ', 'a', ';', '#39')), (parts) => {
        expect(prose(parts.join('')).markup.replace(/<\/?bdi>/g, '')).toBe(escaped(parts.join('')));
      }),
    );
  });
});
