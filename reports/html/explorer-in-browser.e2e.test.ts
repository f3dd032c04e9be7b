// The features of the page's script in a real browser: moving the timeline, links and downloads.

import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { parseHistory } from '../../checkers/formats/read-history-file.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { operationNumber } from '../model/operations/operation-numbers.ts';
import { describeInBrowser } from '../testdata/opened-page.ts';
import { staleRun } from '../testdata/synthetic-run.ts';

/** The number of the operation in the page. */
function culpritOf({ history, result }: TestRun): number {
  return operationNumber(history, result.counterexamples?.[0]?.culprit ?? 0);
}

function counted(page: Page): Locator {
  return page.locator('#explorer-table p');
}

describeInBrowser('the timeline in a browser', ({ open }) => {
  it('can be moved and searched with the keyboard', async () => {
    const run = staleRun({ operations: 3_000 });
    const { page, incidents } = await open(run);
    const status = page.locator('#explorer-status');
    expect(await page.locator('#explorer-table').isVisible()).toBe(false);
    await page.getByText('Table of operations').click();
    await page.keyboard.press('n');
    const culprit = culpritOf(run);
    await expect
      .poll(() => status.innerText())
      .toMatch(new RegExp(`^Operation ${culprit}, process 12, on n2, key k17: read → 1;`));
    await expect.poll(() => page.locator('#explorer-table strong').innerText()).toBe(String(culprit));
    await page.locator('#explorer-timeline').focus();
    await page.keyboard.press('Escape');
    await expect.poll(() => status.innerText()).toBe('');
    await page.keyboard.press(']');
    await expect.poll(() => status.innerText()).toMatch(/^Operation \d+,/);
    await page.keyboard.press('0');
    await expect.poll(() => counted(page).innerText()).toMatch(/^3,003 of 3,003 .* shows 100 of them/);
    await page.keyboard.press('/');
    await page.keyboard.type('outcome:unknown');
    await expect.poll(() => counted(page).innerText()).toMatch(/^\d+ of 3,003 .* match the search/);
    // The table is updated shortly after the input, and is empty for a part of the word.
    await expect
      .poll(async () => {
        const rows = await page.locator('#explorer-table tbody tr').allInnerTexts();
        return { isFilled: rows.length > 3, others: rows.filter((row) => !row.includes('unknown')) };
      })
      .toEqual({ isFilled: true, others: [] });
    // Enter selects one match after the other, also outside of the window.
    const first = await status.innerText();
    await page.keyboard.press('Enter');
    await expect.poll(() => status.innerText()).toMatch(/→ unknown/);
    await page.keyboard.press('Enter');
    await expect.poll(() => status.innerText()).not.toBe(first);
    await expect.poll(() => page.locator('#whole-run .matches').getAttribute('d')).toMatch(/^M/);
    await page.keyboard.type(' colour:red');
    expect(await page.locator('#explorer-search-problem').innerText()).toContain('“colour”');
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('shows the part selected in the whole run, and operations that are clicked', async () => {
    const run = staleRun({ operations: 600 });
    const { page, incidents } = await open(run);
    await page.getByText('Table of operations').click();
    await page.getByRole('button', { name: 'Whole run' }).click();
    await expect.poll(() => counted(page).innerText()).toMatch(/^603 of 603 /);
    await page.getByRole('button', { name: '+' }).click();
    const whole = page.locator('#whole-run svg');
    await whole.dragTo(whole, { sourcePosition: { x: 400, y: 60 }, targetPosition: { x: 600, y: 60 } });
    await expect.poll(async () => Number.parseInt(await counted(page).innerText(), 10)).toBeLessThan(300);
    const status = page.locator('#explorer-status');
    await page.getByRole('link', { name: 'Show in the timeline' }).first().click();
    const culprit = culpritOf(run);
    await expect.poll(() => counted(page).innerText()).toMatch(/^3 of 603 operations are on this key/);
    await page.locator('#explorer-key').selectOption({ label: 'all keys' });
    await expect.poll(() => status.innerText()).toContain(`Operation ${culprit},`);
    await expect.poll(() => counted(page).innerText()).toContain('in this window');
    await page.locator('#explorer-table a').first().click();
    await expect.poll(() => status.innerText()).not.toContain(`Operation ${culprit},`);
    const read = page.locator('#explorer-timeline [data-op]', { hasText: 'read → 1' }).last();
    await expect
      .poll(async () => {
        // The timeline may be drawn again while it is clicked.
        await read.click({ force: true });
        return status.innerText();
      })
      .toContain('read → 1');
    expect(incidents).toEqual([]);
    await page.close();
  });

  it('a link restores the view', async () => {
    const run = staleRun({ operations: 600 });
    const { page } = await open(run, { hash: '#op=3&rows=key&find=f%3Aread' });
    expect(await page.locator('#explorer-rows').inputValue()).toBe('key');
    expect(await page.locator('#explorer-search').inputValue()).toBe('f:read');
    expect(await page.locator('#explorer-status').innerText()).toContain('Operation 3,');
    await page.getByRole('button', { name: 'Copy link' }).click();
    expect(await page.evaluate('location.hash')).toMatch(/^#op=3&t=[\d.]+-[\d.]+&rows=key&find=f%3Aread$/);
    await page.close();
  });

  it('the saved history has the same operations as the original', async () => {
    const run = staleRun({ operations: 300 });
    const { page } = await open(run);
    await page.locator('#reproduce summary').click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'history.jsonl', exact: true }).click(),
    ]);
    expect(download.suggestedFilename()).toBe('history.jsonl');
    const { history } = parseHistory(await readFile(await download.path(), 'utf8'), 'saved');
    expect(history.length).toBe(run.history.length);
    expect(history.operations().map(({ id, call, result }) => ({ id, call, result }))).toEqual(
      run.history.operations().map(({ id, call, result }) => ({ id, call, result })),
    );
    await page.close();
  });
});
