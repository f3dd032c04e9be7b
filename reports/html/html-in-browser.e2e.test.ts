// The page in a real browser: its content, and its protection against hostile values.

import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { History } from '../../checkers/history/history.ts';
import { cluster } from '../../checkers/raft/cluster.fixture.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { raftEvidenceOf } from '../../harness/run-directory/raft/raft-evidence.ts';
import { junitReport } from '../files/junit.ts';
import { hostileRun } from '../testdata/hostile-run.ts';
import { describeInBrowser } from '../testdata/opened-page.ts';
import { runOf, staleRun, validRun } from '../testdata/synthetic-run.ts';
import { safeLine } from '../text/safe-text.ts';

/** A run with a violation, leaders, Raft messages and node logs. */
function watchedRun(): TestRun {
  const run = staleRun({ operations: 300 });
  const at = run.result.counterexamples?.[0]?.from ?? 0;
  return {
    ...run,
    ...raftEvidenceOf(cluster().findings(), undefined),
    watched: {
      leaders: [
        { time: 0, wallMs: 1_000, node: 'n3', term: 4 },
        { time: 1e9, wallMs: 2_000 },
      ],
      logs: [
        {
          node: 'n2',
          file: 'nodes/n2/log.txt',
          leftOut: 0,
          lines: [{ time: at + 2, skewMs: -30_000, text: 'closed a connection of n3' }],
        },
        { node: 'n3', file: 'nodes/n3/log.txt', leftOut: 0, lines: [{ time: at + 1, text: 'leads' }] },
      ],
    },
  };
}

describeInBrowser('the page in a browser', ({ open, emptyPage }) => {
  it('on a phone, the row labels of a counterexample stay in place while it scrolls', async () => {
    const { page } = await open(watchedRun());
    await page.setViewportSize({ width: 280, height: 700 });
    const scroller = page.locator('#violation .on-narrow .scroll').first();
    const label = scroller.locator('.row-names text').first();
    const before = await label.boundingBox();
    expect(
      await scroller.evaluate((element) => (element.scroll(500, 0), element.scrollLeft)),
    ).toBeGreaterThan(10);
    expect(await label.textContent()).toMatch(/^process \d+/);
    expect((await label.boundingBox())?.x).toBeCloseTo(before?.x ?? Number.NaN, 0);
  });

  it('on a phone, the charts show the whole run without scrolling', async () => {
    const { page, incidents } = await open(validRun(), { width: 375 });
    const overflows = await page
      .locator('[data-over-time] .scroll:visible')
      .evaluateAll((frames) => frames.map(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth));
    expect(overflows).toEqual([0, 0]);
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('says that the timeline has more rows than it shows, and leads to them', async () => {
    const { page } = await open(validRun({ threads: 50 }));
    const explorer = page.locator('#explorer');
    await expect.poll(() => explorer.innerText()).toMatch(/Rows 1 to 40 of 5\d/);
    expect(await explorer.innerText()).not.toContain('process 45');
    await page.getByRole('button', { name: 'Next rows' }).click();
    await expect.poll(() => explorer.innerText()).toContain('process 45');
    await page.close();
  });

  it('a range that is dragged over the nodes zooms the charts, the timeline and the logs, and is in the link', async () => {
    const { page, incidents } = await open(watchedRun());
    const labelsOf = (section: string) =>
      page.locator(`${section} svg.picture`).first().locator('text').allTextContents();
    const timesOf = async (section: string) =>
      (await labelsOf(section))
        .filter((text) => /^[\d.]+ s$/.test(text) && text !== '1 s')
        .map(Number.parseFloat);
    const whole = await labelsOf('#nodes');
    const nodes = page.locator('#nodes [data-over-time]');
    await nodes.dragTo(nodes, { sourcePosition: { x: 850, y: 60 }, targetPosition: { x: 950, y: 60 } });
    await expect.poll(() => page.url()).toMatch(/[#&]t=/);
    const [from = 0, to = 0] = /t=([\d.]+)-([\d.]+)/.exec(page.url())?.slice(1).map(Number) ?? [];
    await page.locator('#performance summary').first().click();
    for (const section of ['#nodes', '#performance', '#timeline'])
      await expect
        .poll(async () => {
          const times = await timesOf(section);
          return times.length > 2 && times.every((time) => time >= from && time <= to);
        })
        .toBe(true);
    await page.locator('#logs summary').first().click();
    const rows = page.locator('#logs tbody tr:visible');
    expect(await page.locator('#log-status').innerText()).toContain('Showing the nearest');
    await page.getByRole('button', { name: 'Reset' }).click();
    await expect.poll(() => labelsOf('#nodes')).toEqual(whole);
    expect(page.url()).toMatch(/[#&]t=all/);
    expect(await rows.count()).toBe(4);
    await page.getByLabel('Search the logs').fill('N3 !leads !nemesis');
    await expect.poll(() => rows.allInnerTexts()).toEqual([expect.stringContaining('closed a connection')]);
    expect(incidents).toEqual([]);
    await page.close();
  });

  it("the timeline shows the adapter's marks as text", async () => {
    const marks = [{ node: 'n2', text: '<b>compaction</b>', from: 1e6, to: 5e6 }];
    const { page, incidents } = await open({ ...validRun(), watched: { leaders: [], logs: [], marks } });
    expect(await page.locator('#explorer [data-mark] text').textContent()).toBe('<b>compaction</b>');
    expect(incidents).toEqual([]);
  });

  it('a violation is shown in the title, banner, text, picture and table, without a request or an error', async () => {
    const run = watchedRun();
    const { page, incidents } = await open(run);
    expect(await page.title()).toBe(run.verdict.sentence);
    expect(await page.locator('h1').textContent()).toBe(run.verdict.sentence);
    expect(await page.locator('.banner').innerText()).toContain('Invalid');
    expect(await page.locator('.banner').innerText()).toContain('Mutant stale-read');
    const violation = page.locator('#violation');
    expect(await violation.innerText()).toContain('Write 2 must come before the read');
    expect(await violation.innerText()).toContain('Partition (4.0 s to 7.2 s)');
    const label = await violation.locator('svg.picture').first().getAttribute('aria-label');
    expect(label).toContain('process 12: read → 1');
    expect(await page.locator('section > h2').allInnerTexts()).toEqual([
      'Violation',
      'Timeline',
      'Nodes',
      'Raft',
      'Reproduce',
    ]);
    expect(await page.locator('summary > h2').allInnerTexts()).toEqual([
      'Latency and throughput',
      'Faults and availability',
      'Keys',
      'Operations',
      'Checklist',
      'Node logs',
      'Harness',
      'Environment',
    ]);
    await page.locator('nav a[href="#keys"]').click();
    await expect.poll(() => page.locator('#keys table').isVisible()).toBe(true);
    expect(await page.locator('#nodes').innerText()).toContain('Leadership is as each node reported it');
    expect(await page.locator('#nodes svg').first().textContent()).toContain('term 4, 0.00 s to');
    const log = await page.locator('#logs tbody tr').allTextContents();
    expect(log.map((row) => /n[23]|nemesis|violation/.exec(row)?.[0])).toEqual([
      'nemesis',
      'n3',
      'n2',
      'violation',
    ]);
    expect(log[2]).toContain('(clock 30 s behind)');
    // No fault concerned the node that answered.
    expect(await violation.locator('.guesses').count()).toBe(0);
    expect(await page.locator('#reproduce').textContent()).toContain(run.plan.command);
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('a valid run shows its faults and has no section for violations', async () => {
    const { page, incidents } = await open(validRun());
    const banner = await page.locator('.banner').innerText();
    expect(banner).toContain('Valid');
    expect(banner).toMatch(/Faults applied\s+3\s+partition 1, kill 1, pause 1/);
    expect(await page.locator('#violation').count()).toBe(0);
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('hostile values stay text and cause no element, dialog or request', async () => {
    const run = hostileRun();
    const { page, incidents } = await open(run);
    expect(incidents).toEqual([]);
    expect(await page.locator('.pwned, img, iframe, b').count()).toBe(0);
    // The page's only script has removed the data element.
    expect(await page.locator('script').count()).toBe(1);
    expect(await page.locator('style').count()).toBe(1);
    const handlers = await page.evaluate(
      "[...document.querySelectorAll('*')].flatMap((e) => e.getAttributeNames()).filter((n) => n.startsWith('on') || n === 'style')",
    );
    expect(handlers).toEqual([]);
    const text = await page.locator('body').evaluate((body) => body.textContent);
    expect(text).toContain('</script><script>document.title="pwned"</script>');
    expect(text).toContain('(100,005 characters)');
    expect(await page.title()).toBe(safeLine(run.verdict.sentence));
    expect(await page.locator('.broken').count()).toBe(0);
    // Right-to-left text is isolated, so that it does not reorder the text after it.
    const isolated = page.locator('bdi').filter({ hasText: /^שלום עולם$/ });
    expect(await isolated.count()).toBeGreaterThan(0);
    await page.close();
  });

  it('the page fits a narrow screen, and its background is opaque in both themes', async () => {
    for (const run of [staleRun({ operations: 300 }), hostileRun()]) {
      const { page } = await open(run, { width: 400 });
      for (const [colorScheme, paper] of [
        ['light', 'rgb(244, 246, 249)'],
        ['dark', 'rgb(13, 17, 23)'],
      ] as const) {
        await page.emulateMedia({ colorScheme });
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(400);
        expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe(paper);
      }
      await page.close();
    }
  });

  it('prints on two pages, with the sections that are open', async () => {
    const { page } = await open(watchedRun());
    const pages = async (): Promise<number> => {
      const pdf = await page.pdf({ format: 'A4' });
      return pdf.toString('latin1').match(/\/Type \/Page\n/g)?.length ?? 0;
    };
    expect(await pages()).toBeLessThanOrEqual(2);
    await page.locator('#keys summary').click();
    await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
    expect(await page.locator('#keys table').isVisible()).toBe(true);
    expect(await page.locator('#performance svg').first().isVisible()).toBe(false);
    expect(await page.locator('#timeline svg.picture').first().isVisible()).toBe(true);
    expect(await page.locator('#timeline .tools').first().isVisible()).toBe(false);
    expect(await page.locator('nav').isVisible()).toBe(false);
    expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe('rgb(255, 255, 255)');
    await page.close();
  });

  it('without scripts the page is complete and has no controls that need them', async () => {
    const { page, incidents } = await open(staleRun({ operations: 300 }), { scripts: false });
    expect(await page.locator('.tools').count()).toBe(0);
    expect(await page.locator('#timeline svg.picture').first().isVisible()).toBe(true);
    expect(await page.locator('#violation svg.picture').first().isVisible()).toBe(true);
    expect(await page.locator('#timeline').innerText()).toContain('Whole run');
    expect(await page.locator('#saves button').count()).toBe(0);
    expect(await page.locator('body').innerText()).not.toContain('undefined');
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('axe reports no violation, and no low contrast in the dark theme', async () => {
    const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
    const { page } = await open(watchedRun());
    // Folded content is checked too.
    await page.evaluate("document.querySelectorAll('details').forEach((each) => (each.open = true))");
    await page.evaluate(axe);
    const found = (options: string): Promise<string[]> =>
      page.evaluate(
        `axe.run(document, ${options}).then(({ violations }) => violations.map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html).join(' | ')))`,
      );
    expect(await found('{ resultTypes: ["violations"] }')).toEqual([]);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await found('{ runOnly: ["color-contrast"] }')).toEqual([]);
    await page.close();
  });

  it('junit.xml with hostile values is well-formed and has them as text', async () => {
    const [file] = junitReport.render(hostileRun());
    const page = await emptyPage();
    const [error, message] = await page.evaluate<[string, string]>(
      `(() => {
      const parsed = new DOMParser().parseFromString(${JSON.stringify(file?.content)}, 'application/xml');
      return [
        parsed.querySelector('parsererror')?.textContent ?? '',
        parsed.querySelector('testcase failure')?.getAttribute('message'),
      ];
    })()`,
    );
    expect(error).toBe('');
    expect(message).toContain('</script><script>document.title="pwned"</script>');
    await page.close();
  });

  it.each([
    ['no operation', runOf(History.of([]), { conclusion: 'unknown' })],
    ['an interruption', runOf(History.of([]), { conclusion: 'interrupted' })],
    [
      'a failure of the harness',
      runOf(History.of([]), {
        conclusion: 'harness-failure',
        problems: [{ stage: 'system up', message: 'n2 did not start' }],
      }),
    ],
  ])('a run that ended with %s has a page', async (_, run) => {
    const { page, incidents } = await open(run);
    const prefix = run.verdict.conclusion === 'unknown' ? 'Inconclusive: ' : '';
    expect(await page.locator('h1').textContent()).toBe(prefix + run.verdict.sentence);
    expect(await page.locator('.broken').count()).toBe(0);
    expect(incidents).toEqual([]);
    await page.close();
  });
});
