// The reader's view in a real browser: after a reload, in print, and with the keyboard. The tests share one page.

import type { Page } from 'playwright-core';
import { beforeAll, expect, it } from 'vitest';
import { History } from '../../checkers/history/history.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { pageText } from '../document/page.ts';
import { describeInBrowser, type Opened } from '../testdata/opened-page.ts';
import { second, syntheticOps } from '../testdata/synthetic-ops.ts';
import { staleCounterexample, staleRun } from '../testdata/synthetic-run.ts';
import { conclusionLooks } from './icons.ts';

function longKey(number: string): string {
  return `customer/eu-west/account-balance-00000000001${number}`;
}

/** Three violations, of which the first has a diagram wider than the page; long keys; and logs with a gap. */
function redRun(): TestRun {
  const ops = syntheticOps({ operations: 90, keys: 2, stale: true });
  const history = History.of(
    ops.map((op) => (op.key === 'k0' || op.key === 'k1' ? { ...op, key: longKey(op.key.slice(1)) } : op)),
  );
  const stale = staleCounterexample(history);
  const onKey = history.operations().filter(({ call, result }) => call.key === longKey('0') && result);
  const counterexamples = [onKey.slice(10, 24), stale.operations, onKey.slice(28, 30)].map((operations) => ({
    ...stale,
    operations,
    culprit: operations.at(-1)?.id ?? 0,
    longestOrder: [],
    deadEnds: [],
  }));
  const logs = ['n1', 'n3'].map((node) => ({
    node,
    file: `nodes/${node}/log.txt`,
    leftOut: 0,
    lines: [1, 19].map((at) => ({ time: at * second, text: `n3 leads after a long election, says ${node}` })),
  }));
  const run = staleRun({ operations: 10 });
  return { ...run, history, result: { ...run.result, counterexamples }, watched: { leaders: [], logs } };
}

/** Everything that the reader has chosen, as the page shows it. */
function shown(page: Page): Promise<unknown> {
  return page.evaluate(`({
    fields: [...document.querySelectorAll('input, select')].map((field) => field.value),
    open: [...document.querySelectorAll('details')].map((part) => part.open),
    pictures: [...document.querySelectorAll('#timeline svg.picture, #nodes svg.picture')]
      .filter((picture) => picture.checkVisibility())
      .map((picture) => picture.textContent),
    text: document.querySelector('main').innerText,
  })`);
}

function focused(page: Page): Promise<string> {
  return page.evaluate(
    `(({ id, ariaLabel, textContent }) => id || ariaLabel || textContent)(document.activeElement)`,
  );
}

describeInBrowser("the reader's view", ({ open }) => {
  let opened: Opened;
  let page: Page;

  beforeAll(async () => {
    opened = await open(redRun(), { width: 1200 });
    ({ page } = opened);
    await page.emulateMedia({ reducedMotion: 'reduce' });
  }, 120_000);

  /** As if the reader had pasted the address. */
  async function go(hash: string): Promise<void> {
    await page.evaluate(`location.hash = ${JSON.stringify(hash)}`);
  }

  async function addressHas(pattern: RegExp): Promise<void> {
    await expect.poll(() => page.url()).toMatch(pattern);
  }

  async function expectSameAfterReload(): Promise<void> {
    const [address, before] = [page.url(), await shown(page)];
    await page.reload();
    await page.waitForSelector('html[data-ready]');
    expect(await shown(page)).toEqual(before);
    expect(page.url()).toBe(address);
  }

  it('is the same after a reload, and a link to a section keeps it', async () => {
    await page.locator('#explorer-timeline [data-op] path').nth(3).click({ force: true });
    await page.locator('#explorer-rows').selectOption('node');
    await page.locator('#explorer-search').fill('f:read');
    await addressHas(/#op=\d+&rows=node&find=f%3Aread$/);
    await expectSameAfterReload();
    await page.getByRole('button', { name: 'Next violation' }).press('Enter');
    await page.locator('nav a[href="#keys"]').press('Enter');
    await page.locator('nav a[href="#logs"]').press('Enter');
    await page.locator('#log-node').selectOption('n3');
    await page.locator('#log-search').fill('leads');
    await addressHas(/&t=[\d.]+-[\d.]+&violation=2&rows=node&find=f%3Aread&node=n3&log=leads&open=keys$/);
    await expectSameAfterReload();
    // The range has no line, so these are the nearest.
    expect(await page.locator('#logs tbody tr:visible').allInnerTexts()).toEqual([
      expect.stringMatching(/^1\.000 s\s+n3\s/),
      expect.stringMatching(/^19\.000 s\s+n3\s/),
    ]);
    await page.keyboard.press('n');
    await addressHas(/&violation=3&/);
    expect(await page.locator('#logs tr', { hasText: 'violation' }).count()).toBe(3);
    expect(opened.incidents).toEqual([]);
  });

  it('survives a malformed address, whose text stays text', async () => {
    await go('#op=99999&view=key&t=5-9e99&row=999&violation=77&node=%&find=<b>&log=<b>&at=]"&open=%E0');
    await expect.poll(() => page.locator('#log-search').inputValue()).toBe('<b>');
    expect(await page.locator('#explorer-timeline svg').isVisible()).toBe(true);
    expect(await page.locator('b').count()).toBe(0);
    expect(opened.incidents).toEqual([]);
  });

  it('follows the keyboard into the key view and its table, and back', async () => {
    await go('#violation');
    await page.getByRole('link', { name: 'Show in the timeline' }).first().press('Enter');
    expect(await focused(page)).toMatch(/^Operations on one key/);
    const culprit = page.url();
    const state = await page.locator('#key-state').innerText();
    await page.keyboard.press('[');
    await expect.poll(() => page.url()).not.toBe(culprit);
    expect(await page.locator('#key-state').innerText()).not.toBe(state);
    await page.keyboard.press(']');
    await expect.poll(() => page.url()).toBe(culprit);
    await page.keyboard.press('Tab');
    expect(await focused(page)).toBe('Table of operations');
    await page.keyboard.press('Enter');
    const row = page.locator('#explorer-table a').nth(2);
    const number = await row.innerText();
    await row.press('Enter');
    expect(await page.locator('#explorer-table strong').innerText()).toBe(number);
    expect(await focused(page)).toBe(number);
    await page.goBack();
    await addressHas(new RegExp(`^${RegExp.escape(culprit)}&open=timeline.1$`));
    await page.goBack();
    await expect.poll(() => focused(page)).toBe('violation');
    await page.goForward();
    await expect.poll(() => focused(page)).toMatch(/^Operations on one key/);
    await page.keyboard.press('Escape');
    await expect.poll(() => focused(page)).toBe('explorer-timeline');
    await page.keyboard.press(']');
    await addressHas(/#op=[1-9]/);
    const first = page.url();
    await page.keyboard.press('}');
    await expect.poll(() => page.url()).not.toBe(first);
    expect(opened.incidents).toEqual([]);
  });

  it('has whole keys in its lists, and no bar shows through the name of a row', async () => {
    const keys = [longKey('0'), longKey('1')];
    for (const list of ['#explorer-key option', '#keys td code'])
      expect(await page.locator(list).allTextContents()).toEqual(expect.arrayContaining(keys));
    await go('#violation');
    const scroller = page.locator('#violation .on-wide .scroll').first();
    const names = await scroller.locator('.row-names rect').boundingBox();
    const picture = async (left: number): Promise<string> => {
      expect(await scroller.evaluate((element, x) => (element.scroll(x, 0), element.scrollLeft), left)).toBe(
        left,
      );
      const { x = 0, y = 0, width = 0, height = 0 } = names ?? {};
      const clip = { x: x + 2, y: y + 2, width: width - 4, height: height - 4 };
      return (await page.screenshot({ clip })).toString('base64');
    };
    expect(await picture(150)).toBe(await picture(0));
  });

  it('is printed at a readable size, with a note for all that is left out', async () => {
    await go('#op=40&view=key&t=5-6&find=f:read&node=n1&open=logs');
    await expect.poll(() => page.locator('#log-node').inputValue()).toBe('n1');
    await page.setViewportSize({ width: 718, height: 1000 });
    await page.emulateMedia({ media: 'print' });
    await page.evaluate(`dispatchEvent(new Event('beforeprint'))`);
    for (const section of ['#key-view', '#violation']) {
      const pictures = await page
        .locator(`${section} :is(.strips, .pinned) > svg:visible`)
        .evaluateAll((all) =>
          all.map((svg) => ({
            isReadable: svg.getBoundingClientRect().width / svg.viewBox.baseVal.width > 0.6,
            hasNames: /process \d/.test(svg.lastElementChild.textContent),
          })),
        );
      expect(pictures.length).toBeGreaterThan(1);
      for (const picture of pictures) expect(picture).toEqual({ isReadable: true, hasNames: true });
    }
    const text = await page.locator('main').ariaSnapshot();
    expect(text).toContain('the logs show only 5.000 s to 6.000 s');
    expect(text).toContain('do not match “f:read”');
    expect(text).toContain('no log line for n1 from 5.000 s to 6.000 s');
    expect(text).toMatch(/heading "Environment".*\n.*not printed/);
    await page.emulateMedia({ media: 'screen' });
  });

  it('gives a log line the width of a phone', async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await go('#logs');
    const line = await page.locator('#logs td:has(.log)').first().boundingBox();
    expect(line?.width).toBeGreaterThan(300);
  });

  it("of a gate is printed with every test's failure", async () => {
    const tests = ['a', 'b'].map((id) => ({
      id,
      look: conclusionLooks.violation,
      name: id,
      scope: 'sim',
      failures: [{ kind: 'paragraph', text: `Test ${id} lost a write.` } as const],
    }));
    const texts = { directory: '', origin: '', headline: '', reason: '', sentence: '' };
    const lists = { lead: [], answer: [], advice: [], warnings: [], details: [], cases: [] };
    const body = pageText({ ...texts, ...lists, conclusion: 'violation', tests });
    await page.goto(`data:text/html;base64,${Buffer.from(body).toString('base64')}`);
    const isShown = (): Promise<boolean> =>
      page.getByText('Test b lost a write.').evaluate((failure) => failure.checkVisibility());
    expect(await isShown()).toBe(false);
    await page.emulateMedia({ media: 'print' });
    expect(await isShown()).toBe(true);
  });
});
