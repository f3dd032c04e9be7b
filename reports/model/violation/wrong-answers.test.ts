import { assert, describe, expect, it } from 'vitest';
import { markdownReport } from '../../files/markdown.ts';
import { resultsJson } from '../../files/results-json.ts';
import { RunView } from '../../html/run-view.ts';
import { nodes } from '../../html/sections/nodes-section.ts';
import { timeline } from '../../html/sections/timeline.ts';
import { violation } from '../../html/sections/violation.ts';
import { kill, onNode, type Step, scriptedRun, start } from '../../testdata/scripted-run.ts';
import { causeSentence, isAbout } from '../cause/cause-sentence.ts';
import { logWindows } from '../logs/node-logs.ts';
import { terminalSummary } from '../verdict/terminal-summary.ts';
import { explanationText } from '../verdict/verdict-text.ts';
import { counterexampleTitle } from './describe-violation.ts';
import { wrongPeriod } from './wrong-answers.ts';

const skew = (node: string): Step => onNode('bump-clock', node, { byMs: 5000 }, { 'clock-offsets': {} });
const deaf: Step = { f: 'start-partition', evidence: { grudge: { n2: ['n1', 'n3'] }, note: 'n2 is deaf' } };
const writes = ['n1 write x 1', 'n1 write x 2'];
const terminal = { columns: 1000, isLatest: true, colours: false };

describe('stale reads that began before the clock of their node was skewed', async () => {
  const run = await scriptedRun([
    skew('n3'),
    kill('n3'),
    deaf,
    ...writes,
    'n2 read x 1',
    skew('n2'),
    'n2 read x 1',
    'n1 read x 2',
  ]);
  const view = new RunView(run);

  it.each([
    ['the terminal', terminalSummary(run, terminal)],
    ['explain', explanationText(run)],
    ['Markdown', String(markdownReport.render(run)[0]?.content).replaceAll('\\', '')],
    ['the page', violation(view)?.markup.replaceAll(/<svg.*?<\/svg>|<[^>]*>/gs, '')],
  ])('start at the first one in %s, with all faults of that moment and no later one', (_, text) => {
    expect(text).toMatch(/Faults at that time.*Partition: n2 is deaf.*Clock: n3.*Kill: n3/s);
    expect(text).not.toMatch(/skewed clock|Clock: n2/);
  });

  it('have a band from the first to the last', () => {
    for (const section of [nodes(view), timeline(view)])
      expect(section?.markup).toContain('Wrong answers from 5.001 s to 7.001 s');
    expect(JSON.parse(resultsJson(run))).toMatchObject({ wrongAnswers: { first: 10, last: 14 } });
  });

  it('have a picture of the cluster at the first', () => {
    const leaders = [
      { time: 0, wallMs: 0, node: 'n3', term: 1 },
      { time: 2e9, wallMs: 0, node: 'n1', term: 2 },
    ];
    const markup = violation(new RunView({ ...run, watched: { leaders, logs: [] } }))?.markup ?? '';
    expect(markup.match(/(?<=data-link=")[^"]*/g)).toEqual(['n1 n2 one-way', 'n1 n3 open', 'n3 n2 one-way']);
    expect(markup.replaceAll(/<[^>]*>/g, '')).toContain(
      'n1 was last seen as leader in term 2.n3 was down.Messages from n1 and n3 did not reach n2.',
    );
  });

  it('show the direction of the partition, without the dashes of a fault that had no effect', () => {
    expect(nodes(view)?.markup).toMatch(/cannot send to n2.*cannot hear any node/s);
    expect(nodes(view)?.markup).not.toContain('stroke-dasharray');
  });

  it('have rows with the process and the node of the counterexample', () => {
    expect(timeline(view).markup).toContain('process 5+ at n2+');
  });
});

it('finds the first wrong answer on a key that is not among those explained', async () => {
  const stale = ['a', 'b', 'c', 'd', 'e'].flatMap((key) => [
    `n1 write ${key} 1`,
    `n1 write ${key} 2`,
    `n2 read ${key} 1`,
  ]);
  const run = await scriptedRun(['n1 write x 1', 'n1 read x 7', ...stale]);
  expect(run.result.counterexamples?.map(({ key }) => key)).not.toContain('x');
  expect(wrongPeriod(run)).toMatchObject({ from: 1.001e9, to: 16.001e9 });
});

it('shows a loss at its acknowledgment, and nothing of an earlier stale read', async () => {
  const stale = [deaf, ...writes, 'n2 read x 1', 'n2 read x 2', { f: 'stop-partition', evidence: {} }];
  const quiet = Array.from({ length: 20 }, () => 'n1 read x 2');
  const loss = ['n1 write y 1', kill('n2'), 'n3 write y 2', start('n2'), ...quiet, 'n1 cas y [1,3]'];
  const run = await scriptedRun([...stale, ...loss]);
  expect(terminalSummary(run, terminal)).toMatch(/Faults from the write on: Kill: n2(?!.*Partition)/);
  expect(violation(new RunView(run))?.markup.replaceAll(/<[^>]*>/g, '')).toMatch(
    /The cluster at 8\.001\ss, when n3 acknowledged the write.*n2 was down/s,
  );
  expect(logWindows(run)).toContainEqual(expect.objectContaining({ from: 6.001e9, to: 10.001e9 }));
});

it('counts the ended faults that it does not list', async () => {
  const restarts = Array.from({ length: 100 }, (_, i) => (i === 50 ? 'n2' : 'n3')).flatMap((node) => [
    kill(node),
    start(node),
  ]);
  const run = await scriptedRun([...writes, ...restarts, skew('n1'), 'n2 read x 1']);
  expect(terminalSummary(run, terminal)).toMatch(
    /that time: Kill: n2 .*Clock: n1 .* 96 more faults had ended/,
  );
  const [found] = run.result.counterexamples ?? [];
  assert(found);
  expect(causeSentence(run, found)).toContain('write 2 at n1, after 97 earlier faults, kill n3');
});

describe('acknowledged data', () => {
  const [miss, other] = ['n1 read x 1', 'n1 write y 1'];
  const restart = [kill('n1'), start('n1')];

  it.each<[string, string, Step[]]>([
    ['missing', 'only reads follow', [miss, miss]],
    ['missing', 'the other write came before the first miss', [other, miss, miss]],
    ['missing', 'it is overwritten', [miss, 'n1 write x 3', 'n1 read x 3']],
    ['missing', 'a fault follows the other write', [miss, other, ...restart, miss]],
    ['lost', 'it is still gone after another write', [miss, other, miss]],
    ['lost', 'a cas replaces the old value', [miss, 'n1 cas x [1,3]']],
    ['lost', 'a final read follows a write to the healed cluster', [...restart, other, 'final', miss]],
  ])('is %s if %s, and its shape says the same', async (word, _, steps) => {
    const run = await scriptedRun([...writes, 'n1 read x 2', ...steps]);
    const { result } = run;
    const [found] = result.counterexamples ?? [];
    assert(found);
    const cause = causeSentence(run, found);
    for (const text of [result.summary, counterexampleTitle(found), cause])
      expect(text.toLowerCase().match(/lost|missing/g)).toEqual([word]);
    for (const stored of ['lost', 'missing'])
      expect(isAbout(cause.replace(word, stored), run, found)).toBe(true);
    expect(result.consistency?.summary).toContain(`Acknowledged data was ${word}.`);
    expect(found.shape).toBe(word === 'lost' ? 'lost-write' : 'stale-read');
  });

  it('is lost if a set has a later element instead', async () => {
    const { result } = await scriptedRun(
      ['n1 add s 1', 'n1 add s 2', 'n1 read s [2]', 'n1 read s [2]'],
      'set',
    );
    expect(result.consistency?.summary).toContain('Acknowledged data was lost.');
  });
});
