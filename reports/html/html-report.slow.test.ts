import { describe, expect, it } from 'vitest';
import { History } from '../../checkers/history/history.ts';
import { ms } from '../testdata/synthetic-ops.ts';
import { runOf, staleRun, validRun } from '../testdata/synthetic-run.ts';
import { tableRows } from '../testdata/table-rows.ts';
import { html } from './escape.ts';
import { htmlReport, page } from './html-report.ts';

function rendered(run: Parameters<typeof htmlReport.render>[0]): string {
  const files = htmlReport.render(run);
  expect(files.map((file) => file.path)).toEqual(['report.html']);
  return files[0]?.content ?? '';
}

describe('report.html', () => {
  it('a section that throws is replaced by a note, and the verdict and other sections remain', () => {
    const run = staleRun({ operations: 60 });
    const broken = () => {
      throw new RangeError('<b>no</b>');
    };
    const content = page(run, [
      { id: 'bad', title: 'Broken', body: broken },
      { id: 'good', title: 'Whole', body: () => html`<p>still here</p>` },
    ]);
    expect(content).toContain('This part of the report is missing');
    expect(content).toContain('RangeError: &lt;b&gt;no&lt;/b&gt;');
    expect(content).toContain('still here');
    expect(content).toContain(`<title>${run.verdict.sentence}</title>`);
  });

  it('if the history cannot be read, the verdict, the checks and the command remain', () => {
    const run = staleRun({ operations: 60 });
    const history = new Proxy(run.history, {
      get() {
        throw new Error('the history is gone');
      },
    });
    const content = rendered({ ...run, history });
    expect(content).toContain(`<title>${run.verdict.sentence}</title>`);
    expect(content).toContain('<p class="word">Invalid</p>');
    expect(content).toContain('the history is gone');
    expect(content).toContain('1 of 6 keys is not linearizable');
    expect(content.replaceAll(/<\/?span>/g, '')).toContain(run.plan.command);
  });

  it('has latency and rate by call, where there are several kinds', () => {
    const { history, ...run } = validRun({ operations: 200 });
    const names = (content: string) =>
      [...content.matchAll(/aria-hidden="true">.*?<\/svg> (read|write|cas)<\/li>/g)].map(([, name]) => name);
    expect(names(rendered({ ...run, history })).toSorted((a = '', b = '') => a.localeCompare(b))).toEqual([
      'cas',
      'read',
      'write',
    ]);
    const reads = History.of([...history].filter(({ f }) => f === 'read'));
    expect(rendered({ ...run, history: reads })).not.toContain('over time, by function');
  });

  it('the policy allows only the style sheet and the script by their hashes, and generated images', () => {
    const content = rendered(validRun({ operations: 60 }));
    expect(content).toMatch(
      /content="default-src &#39;none&#39;; script-src &#39;sha256-[\w+/]{43}=&#39;; style-src &#39;sha256-[\w+/]{43}=&#39;; img-src data: blob:; base-uri &#39;none&#39;; form-action &#39;none&#39;"/,
    );
    const [body, ...scripts] = content.split('<script');
    expect(scripts.map((script) => script.slice(0, script.indexOf('>')))).toEqual([
      ' type="application/octet-stream" id="operations-data"',
      '',
    ]);
    expect(body).not.toMatch(/\sstyle="|\son\w+="|src="|href="http|url\(|@import/);
    expect(scripts[1]).not.toMatch(
      /innerHTML|insertAdjacentHTML|document\.write|\beval\b|\bfetch\(|XMLHttpRequest|https?:/,
    );
  });

  it('every operation of a small run is drawn, with a description', () => {
    const history = History.of([
      { type: 'invoke', process: 0, node: 'n1', key: 'a', f: 'write', value: 7, time: 0 },
      { type: 'ok', process: 0, node: 'n1', key: 'a', f: 'write', value: 7, time: 10 * ms },
      { type: 'invoke', process: 1, key: 'a', f: 'cas', value: [7, 8], time: 20 * ms },
      {
        type: 'fail',
        process: 1,
        key: 'a',
        f: 'cas',
        value: [7, 8],
        time: 22 * ms,
        error: { code: 'cas-mismatch' },
        found: { value: 9 },
      },
      { type: 'invoke', process: 2, key: 'a', f: 'write', value: 9, time: 23 * ms },
    ]);
    const content = rendered(runOf(history));
    expect(content).toContain(
      '<title>Operation 1, process 0, on n1, key a: write 7 → ok; started at 0.000000 s, took 10 ms</title>',
    );
    expect(content).toContain('cas 7 ⇒ 8 → found 9');
    expect(content).toContain('write 9 → unknown');
    expect(content).toContain('no completion recorded');
  });

  it('the tables have the figures of the run in their columns', () => {
    const call = (process: number, from: number, to: number, type: 'ok' | 'fail' | 'info', f = 'read') => {
      const error = type === 'ok' ? {} : { error: { code: 'lost', message: 'no answer' } };
      return [
        { type: 'invoke', process, f, key: 'k', time: from * ms } as const,
        { type, process, f, key: 'k', time: to * ms, ...error } as const,
      ];
    };
    const step = (f: string, from: number, status: string) => [
      { type: 'invoke', process: 'nemesis', f, value: ['n1'], time: from * ms } as const,
      {
        type: 'info',
        process: 'nemesis',
        f,
        value: { status, evidence: {} },
        time: (from + 5) * ms,
      } as const,
    ];
    const latencies = Array.from({ length: 100 }, (_, i) => call(i, 1_000, 1_001 + i, 'ok')).flat();
    const faults = [
      step('kill', 10, 'applied'),
      step('start', 1_010, 'applied'),
      step('kill', 1_500, 'skipped'),
    ];
    const others = [call(200, 20, 30, 'fail'), call(201, 20, 30, 'info'), call(202, 20, 30, 'info')];
    const ops = [...latencies, ...faults.flat(), ...others.flat()].toSorted((a, b) => a.time - b.time);
    const content = rendered(runOf(History.of(ops)));
    expect(tableRows(content, 'Operations by function')).toEqual([
      {
        Function: 'read',
        ok: '100',
        failed: '1',
        unknown: '2',
        total: '103',
        'ok share': '97.1 %',
        'median latency': '50 ms',
        'p99 latency': '99 ms',
      },
    ]);
    expect(tableRows(content, 'Errors')).toMatchObject([
      { Error: 'lost', Function: 'read', Outcome: 'unknown', Count: '2', Example: 'no answer' },
      { Error: 'lost', Function: 'read', Outcome: 'failed: no effect', Count: '1', Example: 'no answer' },
    ]);
    expect(tableRows(content, 'By fault').find(({ Fault }) => Fault === 'kill')).toEqual({
      Fault: 'kill',
      Applied: '1',
      Skipped: '1',
      Failed: '0',
      Healed: '1',
      'Not healed': '0',
      Duration: '1 s',
    });
    expect(tableRows(content, 'Fault schedule')[0]).toMatchObject({
      Time: '0.01 s',
      Result: 'applied',
      Fault: expect.stringMatching(/^Kill .*, then restart .* at 1\.01 s\.$/),
    });
    expect(tableRows(content, 'Keys')).toMatchObject([
      { Key: 'k', Operations: '103', unknown: '2', From: '0.02 s', To: '1.10 s' },
    ]);
  });

  it('a run with a single operation of duration 0 has a page', () => {
    const history = History.of([
      { type: 'invoke', process: 0, f: 'read', time: 0 },
      { type: 'ok', process: 0, f: 'read', time: 0 },
    ]);
    expect(rendered(runOf(history))).not.toContain('class="note broken"');
  });

  it('the first violation is open, nine more are folded, and the others are listed', () => {
    const run = staleRun({ operations: 60 });
    const found = run.result.counterexamples?.[0];
    if (found === undefined) throw new Error('the run has no counterexample');
    const many = Array.from({ length: 12 }, (_, i) => ({ ...found, sentence: `violation number ${i}` }));
    const content = rendered({ ...run, result: { ...run.result, counterexamples: many } });
    expect(content.match(/<article/g)).toHaveLength(10);
    expect(content).toContain('11 more violations');
    expect(content).toContain('violation number 0');
    expect(content).toContain('violation number 11');
  });

  it('the page of a run of 6,000 operations stays below 1.5 MB', () => {
    expect(rendered(validRun({ operations: 6000, threads: 20 })).length).toBeLessThan(1_500_000);
  });

  it('a stall of the harness of more than 100 ms is reported', () => {
    const measures = { eventLoopLagMs: { p50: 1, p99: 20, max: 140 }, achievedRate: 10, lateReplies: 0 };
    expect(rendered(runOf(History.of([]), { measures }))).toContain('The harness stalled for 140 ms');
    expect(rendered(runOf(History.of([])))).not.toContain('stalled');
  });

  it('the page of a run of 50,000 operations stays below 6 MB', () => {
    const run = staleRun({ operations: 50_000, threads: 50, keys: 200, seconds: 60 });
    expect(rendered(run).length).toBeLessThan(6_000_000);
  });
});
