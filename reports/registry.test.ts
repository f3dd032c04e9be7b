import { describe, expect, it } from 'vitest';
import { budget } from '../checkers/checker.ts';
import { parseHistory } from '../checkers/formats/read-history-file.ts';
import { History, type NewOp } from '../checkers/history/history.ts';
import { linearizable } from '../checkers/linearizability/linearizable.ts';
import { casRegister } from '../checkers/objects/register/cas-register-model.ts';
import { verdictText } from './model/verdict/verdict-text.ts';
import { renderAll, reports } from './registry.ts';
import { hostileRun, longText } from './testdata/hostile-run.ts';
import { ms } from './testdata/synthetic-ops.ts';
import { runOf, staleRun, validRun } from './testdata/synthetic-run.ts';

function file(run: Parameters<typeof renderAll>[0], path: string): string {
  const { files, notes } = renderAll(run);
  expect(notes).toEqual([]);
  const found = files.find((candidate) => candidate.path === path);
  if (found === undefined) throw new Error(`no ${path} among ${files.map((one) => one.path).join(', ')}`);
  return found.content;
}

describe('all reports', () => {
  it('a renderer that throws is replaced by a note, and the others are not affected', () => {
    const broken = {
      name: 'broken',
      render() {
        throw new Error('no disk\nno hope');
      },
    };
    const { files, notes } = renderAll(validRun({ operations: 60 }), [broken, ...reports]);
    expect(notes).toEqual(['the broken report could not be written: Error: no disk no hope']);
    expect(files.map(({ path }) => path).sort()).toEqual([
      'junit.xml',
      'report.html',
      'results.json',
      'summary.md',
    ]);
  });

  it.each(['valid', 'violation', 'unknown', 'harness-failure', 'interrupted'] as const)(
    'a run that ends as %s without any op has all reports, each with the sentence',
    (conclusion) => {
      const { files, notes } = renderAll(runOf(History.of([]), { conclusion }));
      expect(notes).toEqual([]);
      expect(files).toHaveLength(4);
      for (const { content } of files) expect(content).toContain(`the sentence for ${conclusion}`);
    },
  );
});

describe('results.json', () => {
  it('has verdict, sentence, plan, the tree of results and each counterexample once', () => {
    const run = staleRun({ operations: 60 });
    const results = JSON.parse(file(run, 'results.json'));
    expect(results).toMatchObject({
      format: 1,
      verdict: 'violation',
      sentence: run.verdict.sentence,
      plan: { seed: 7, mutant: 'stale-read' },
      result: { validity: 'invalid', parts: { linearizable: { parts: { k17: { validity: 'invalid' } } } } },
    });
    expect(results.result.counterexamples).toBeUndefined();
    expect(results.result.parts.linearizable.counterexamples).toBeUndefined();
    const [found] = results.result.parts.linearizable.parts.k17.counterexamples;
    expect(found.operations).toHaveLength(3);
    expect(found.operations[0].completedAt).toBeGreaterThan(found.operations[0].invokedAt);
  });

  it('counts operations, and has the share of answers and the time of recovery', () => {
    const second = 1_000 * ms;
    // Ten operations a second; no answers from the kill at 6 s until 2 s after the start.
    const reads = Array.from({ length: 200 }, (_, i): NewOp[] => {
      const type = i >= 60 && i < 120 ? 'fail' : 'ok';
      const time = (i * second) / 10;
      return [
        { type: 'invoke', process: 0, f: 'read', time },
        { type, process: 0, f: 'read', time: time + ms },
      ];
    });
    const faults = [
      ['kill', 5.95],
      ['start', 9.95],
    ].map(([f, at]): NewOp[] => {
      const step = { process: 'nemesis', f: String(f), time: Number(at) * second } as const;
      return [
        { ...step, type: 'invoke' },
        { ...step, type: 'info', value: { status: 'applied', evidence: {} } },
      ];
    });
    const ops = [...reads, ...faults].flat().toSorted((a, b) => a.time - b.time);
    expect(JSON.parse(file(runOf(History.of(ops)), 'results.json'))).toMatchObject({
      operations: { total: 200, ok: 140, fail: 60, info: 0 },
      availability: { answered: 0.7, longestRecoveryMs: expect.closeTo(2_050, -1) },
    });
  });

  it('omits the completion of unknown operations, and does not shorten values', () => {
    const run = staleRun({ operations: 60 });
    const found = run.result.counterexamples?.[0];
    if (found === undefined) throw new Error('the run has no counterexample');
    const open = found.operations.map((operation) => ({ ...operation, completedAt: Infinity }));
    const result = {
      validity: 'invalid',
      summary: 's',
      counterexamples: [{ ...found, operations: open }],
    } as const;
    const results = JSON.parse(file({ ...run, result }, 'results.json'));
    expect(results.result.counterexamples[0].operations[0]).not.toHaveProperty('completedAt');
    expect(file(hostileRun(), 'results.json')).toContain(longText);
  });
});

describe('junit.xml', () => {
  it('a violation is one failed test, named for its run, with the explanation', () => {
    const xml = file(staleRun({ operations: 60 }), 'junit.xml');
    expect(xml).toContain('tests="1" failures="1" errors="0"');
    expect(xml.match(/<testcase /g)).toHaveLength(1);
    expect(xml).toContain('classname="faultline.register.raft-register.local.partition+kill+pause.seed-7"');
    expect(xml).toContain('<failure message="Not linearizable: stale read on key k17');
    expect(xml).toContain('- Write 2 must come before the read');
    expect(xml).toContain('<property name="command" value="faultline test register --nodes 5');
  });

  it('names every key with a violation', () => {
    const run = staleRun({ operations: 60 });
    const [found] = run.result.counterexamples ?? [];
    const keys = Array.from({ length: 9 }, (_, i) => `key-${i}`);
    const counterexamples = keys.flatMap((key) => (found === undefined ? [] : [{ ...found, key }]));
    const xml = file({ ...run, result: { ...run.result, counterexamples } }, 'junit.xml');
    for (const key of keys) expect(xml).toContain(key);
    expect(xml.match(/<testcase /g)).toHaveLength(1);
  });

  it('unknown, interrupted and harness failures are errors, never passes', () => {
    for (const conclusion of ['unknown', 'interrupted', 'harness-failure'] as const) {
      const xml = file(runOf(History.of([]), { conclusion }), 'junit.xml');
      expect(xml).toMatch(/<error message="the sentence for/);
    }
  });

  it('has no character that XML 1.0 forbids, and no markup from values', () => {
    const xml = file(hostileRun(), 'junit.xml');
    // oxlint-disable-next-line no-control-regex
    expect(xml).not.toMatch(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]|\p{Surrogate}/u);
    expect(
      xml.replace(
        /<\/?(?:testsuites?|properties|property|testcase|failure|error)\b[^<>]*>|<\?xml[^<>]*>/g,
        '',
      ),
    ).not.toMatch(/[<>]/);
    expect(xml).not.toContain(']]>');
  });
});

describe('summary.md', () => {
  it('has the sentence, the explanation, the operations, the faults and the command', () => {
    const run = staleRun({ operations: 60 });
    const markdown = file(run, 'summary.md');
    expect(markdown.startsWith('## ❌ Not linearizable: stale read on key k17')).toBe(true);
    expect(markdown).toContain('**Mutant `stale-read`**');
    expect(markdown).toContain('### Stale read on key k17');
    expect(markdown).toContain('- Write 2 must come before the read');
    expect(markdown).toContain('Faults: partition applied 1 time, kill applied 1 time (1 skipped)');
    expect(markdown).toMatch(/```\nprocess 10 on n1 +├write 1 → ok┤/);
    expect(markdown).toContain(`Repeat: \`${run.plan.command}\``);
  });

  it('stays below 200 kB and without markup, whatever was recorded', () => {
    const markdown = file(hostileRun(), 'summary.md');
    expect(Buffer.byteLength(markdown)).toBeLessThan(200_000);
    expect(
      markdown.replace(/^(`{3,})\n.*?\n\1$/gms, '').replace(/(`+)(?!`).*?(?<!`)\1(?!`)/g, ''),
    ).not.toMatch(/<[a-z/!]/i);
  });
});

describe('counterexample.jsonl', () => {
  it('is a complete history with the original indices', () => {
    const run = staleRun({ operations: 60 });
    const { history } = parseHistory(file(run, 'counterexample.jsonl'), 'counterexample.jsonl');
    const found = run.result.counterexamples?.[0];
    expect(history.operations().map(({ call, result }) => [call.f, result?.value ?? call.value])).toEqual([
      ['write', 1],
      ['write', 2],
      ['read', 1],
    ]);
    expect([...history].filter((op) => op.type === 'invoke').map((op) => op.ext?.['original'])).toEqual(
      found?.operations.map(({ id }) => id),
    );
  });

  it('is invalid by itself', async () => {
    const { history } = parseHistory(file(staleRun({ operations: 60 }), 'counterexample.jsonl'), 'c');
    const { validity } = await linearizable({ model: casRegister() }).check(history, budget({}));
    expect(validity).toBe('invalid');
  });

  it('keeps operations without a completion open, and unknown outcomes unknown', () => {
    const run = staleRun({ operations: 60 });
    const whole = History.of([
      { type: 'invoke', process: 0, f: 'write', key: 'x', value: 1, time: 0 },
      { type: 'invoke', process: 1, f: 'write', key: 'x', value: 2, time: 1 },
      { type: 'invoke', process: 2, f: 'read', key: 'x', time: 2 },
      { type: 'info', process: 1, f: 'write', key: 'x', value: 2, time: 3, error: { code: 'timeout' } },
      { type: 'ok', process: 2, f: 'read', key: 'x', value: 3, time: 4 },
    ]);
    const found = run.result.counterexamples?.[0];
    if (found === undefined) throw new Error('the run has no counterexample');
    const result = {
      validity: 'invalid' as const,
      summary: 's',
      counterexamples: [{ ...found, operations: whole.operations() }],
    };
    const { history } = parseHistory(file({ ...run, history: whole, result }, 'counterexample.jsonl'), 'c');
    expect([...history]).toEqual([...whole].map((op) => ({ ...op, ext: { original: op.index } })));
  });

  it('has all operations even if only one is shown', () => {
    const run = staleRun({ operations: 60 });
    const found = run.result.counterexamples?.[0];
    if (found === undefined) throw new Error('the run has no counterexample');
    const among = found.operations.map(({ id }) => id);
    const operations = found.operations.filter(({ id }) => id === found.culprit);
    const result = { ...run.result, counterexamples: [{ ...found, operations, among }] };
    expect(file({ ...run, result }, 'counterexample.jsonl')).toBe(file(run, 'counterexample.jsonl'));
    expect(verdictText({ ...run, result }, 'r')).toContain('too many to show');
  });

  it('exists only if there is a counterexample', () => {
    expect(renderAll(validRun({ operations: 60 })).files.map(({ path }) => path)).not.toContain(
      'counterexample.jsonl',
    );
  });
});

describe('the text for a terminal', () => {
  it('begins with the sentence and ends with the next commands', () => {
    const run = staleRun({ operations: 60 });
    expect(verdictText(run, 'faultline-runs/register/1').split('\n')).toEqual([
      run.verdict.sentence,
      '',
      'Stale read: process 12 on n2 read 1 although 2 had been written and acknowledged before the read began.',
      'Observed:',
      '  - Process 10 on n1 wrote 1, acknowledged.',
      '  - Process 11 on n3 wrote 2, acknowledged after that.',
      '  - Then process 12 on n2 read and got 1.',
      'Why no order is possible:',
      '  - Write 1 must come before write 2: it was acknowledged before write 2 began.',
      '  - Write 2 must come before the read: it was acknowledged before the read began.',
      '  - So the read can only see 2, but it returned 1.',
      'Faults at that time:',
      '  - Partition (4.0 s to 7.2 s).',
      expect.stringMatching(/ Reduced from 58 operations on this key to 3\.$/),
      '',
      expect.stringMatching(/^Operations: 63: \d+ ok \([\d.]+ %\), \d+ failed, \d+ unknown\.$/),
      'Faults: partition applied 1 time, kill applied 1 time (1 skipped), pause applied 1 time.',
      '',
      `Repeat:  ${run.plan.command}`,
      'Check:   faultline check faultline-runs/register/1',
      'Cause:   faultline why faultline-runs/register/1',
      'Report:  faultline-runs/register/1/report.html',
    ]);
  });

  it('has at least the sentence if the history cannot be read', () => {
    const run = staleRun({ operations: 60 });
    const history = new Proxy(run.history, {
      get() {
        throw new Error('the history is gone');
      },
    });
    expect(verdictText({ ...run, history }).split('\n')[0]).toBe(run.verdict.sentence);
  });

  it('has no control characters and direction marks from recorded text', () => {
    expect(verdictText(hostileRun())).not.toMatch(
      // oxlint-disable-next-line no-control-regex
      /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/,
    );
  });
});
