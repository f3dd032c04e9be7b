import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { explanationFile, noEvidence, readExplanation } from '../../../harness/run-directory/explanation.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { causeSentence } from '../../model/cause/cause-sentence.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import { renderAll } from '../../registry.ts';
import { scriptedRun } from '../../testdata/scripted-run.ts';
import { staleRun } from '../../testdata/synthetic-run.ts';
import { htmlReport } from '../html-report.ts';

/** Format 1, which later versions must keep reading. */
const stored = `{"format":1,"sentence":"cut the power of db: an acknowledged write is lost","directory":"my runs/1",
"highlights":[{"text":"db acknowledged operation 1","step":{"time":2000000,"kind":"message","from":"db","text":"ok","moment":"db@2ms",
"code":{"stack":[{"function":"kv/wal.append","file":"wal.go","line":31,"isOwn":true,"source":"a <b> c"}],"returned":[],"elsewhere":[]}}}],
"diagrams":[{"title":"Operation 1","notes":[],"steps":[{"time":1000000,"kind":"message","to":"db","text":"<script>","isUncertain":true,"moment":"db@1.5ms"}]}],
"gaps":["There are no stacks of app, because gdb is not installed."]}`;

async function read(text: string, warnings: string[] = []) {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  try {
    await writeFile(join(directory, explanationFile), text);
    return await readExplanation(directory, (warning) => warnings.push(warning));
  } finally {
    await rm(directory, { recursive: true });
  }
}

it('a stored explanation leads the report, in place of a note', async () => {
  const explanation = await read(stored);
  const watched = { leaders: [], logs: [], ...(explanation && { explanation }) };
  const pageOf = (more: object) => String(htmlReport.render({ ...staleRun(), ...more })[0]?.content);
  const page = pageOf({ watched, notes: [explanation?.sentence] });
  expect(/<section id="(\w+)"/.exec(page)?.[1]).toBe('cause');
  for (const text of [
    '<strong>wal.append</strong> wal.go:31',
    'a &lt;b&gt; c',
    '? &lt;script&gt;',
    'db@1.5ms',
    'gdb is not installed',
  ])
    expect(page).toContain(text);
  expect(page).not.toContain('<strong>Note');
});

it('a highlight that suggests a cause is marked as a guess, and replaces the other guesses', async () => {
  const cut = { f: 'start-partition', evidence: { grudge: { n2: ['n1', 'n3'] } } };
  const run = await scriptedRun(['n1 write x 1', cut, 'n1 write x 2', 'n2 read x 1']);
  const pageOf = async (isGuess: true | undefined) => {
    const { highlights, ...rest } = JSON.parse(stored);
    const saved = { ...rest, faultNeed: 'No fault is needed.', highlights: [{ ...highlights[0], isGuess }] };
    const explanation = await read(JSON.stringify(saved));
    const watched = { leaders: [], logs: [], ...(explanation && { explanation }) };
    return String(htmlReport.render({ ...run, watched })[0]?.content);
  };
  const labels = /No fault is needed|Possible cause(?:s| \(a guess\))/g;
  expect((await pageOf(true)).match(labels)).toEqual(['No fault is needed', 'Possible cause (a guess)']);
  expect((await pageOf(undefined)).match(labels)).toEqual(['No fault is needed', 'Possible causes']);
});

it('a damaged explanation is left out, with a warning', async () => {
  const warnings: string[] = [];
  expect(await read(stored.slice(0, 100), warnings)).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining('explanation.json is invalid')]);
});

describe('a report tells one story', () => {
  const run = staleRun();
  const [own] = run.result.counterexamples as [Counterexample];
  const logs = [{ title: 'The log', lines: ['a line'] }];
  const explained = (sentence: string) =>
    ({ ...noEvidence, format: 1, directory: '1', sentence, logs }) as const;
  const pageOf = (more: Partial<TestRun>): string =>
    String(renderAll({ ...run, ...more }, [htmlReport]).files[0]?.content);
  const minimizedTo = (sentence: string): string =>
    pageOf({
      watched: {
        leaders: [],
        logs: [],
        minimized: { format: 1, path: 'a', explanation: explained(sentence) },
      },
    });
  const leadOf = (page: string): string | undefined => /<p class="lead"><strong>(.*?)</.exec(page)?.[1];

  it("the cause begins with the headline's operations, and says if the minimized run has others", () => {
    const [same, other] = [minimizedTo(causeSentence(run, own)), minimizedTo('read 999 at n9: a stale read')];
    expect(leadOf(same)).toBe(asSentence(causeSentence(run, own)));
    expect(leadOf(other)).toBe(leadOf(same));
    expect([same, other].map((page) => page.includes('The rest of this section'))).toEqual([false, true]);
  });

  it("the logs of the minimized run, whose terms and leaders differ, stay on that run's page", () => {
    expect(minimizedTo('any')).toContain('Open the minimized run');
    expect(minimizedTo('any')).not.toContain('a line');
  });

  it('a minimized run leads with the violation that why followed', () => {
    const first = { ...own, shape: 'lost-write', sentence: 'another violation' } as const;
    const page = pageOf({
      verdict: {
        conclusion: 'violation',
        sentence: `INVALID: ${first.sentence}`,
        reason: first.sentence,
        checklist: [],
        partial: false,
      },
      result: { ...run.result, counterexamples: [first, own] },
      watched: { leaders: [], logs: [], explanation: explained(causeSentence(run, own)) },
    });
    expect(/<title>(.*?)</.exec(page)?.[1]).toBe(`INVALID: ${own.sentence}`);
  });
});
