// Files of runs that came from elsewhere, opened through `faultline serve` in a real browser.

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { htmlReport } from '../../reports/html/html-report.ts';
import { describeInBrowser } from '../../reports/testdata/opened-page.ts';
import { staleRun } from '../../reports/testdata/synthetic-run.ts';
import { serveRuns } from './run-server.ts';

const readsOtherRun = `
  fetch('/runs/register/own/secret.txt').then((reply) => reply.text()).then(
    (text) => { document.title = 'read ' + text; },
    () => { document.title = 'refused'; },
  );`;

describeInBrowser('files of runs in a browser', ({ emptyPage }) => {
  let root: string;
  let server: Server;
  let runs: string;

  beforeAll(async () => {
    root = await mkdtemp(join(tmpdir(), 'faultline-served-'));
    const [own, sent] = ['own', 'sent'].map((name) => join(root, 'register', name)) as [string, string];
    await mkdir(own, { recursive: true });
    await mkdir(sent);
    await writeFile(
      join(own, 'report.html'),
      htmlReport.render(staleRun({ operations: 300 }))[0]?.content ?? '',
    );
    await writeFile(join(own, 'secret.txt'), 'not yours');
    await writeFile(join(sent, 'report.html'), `<!doctype html><body><script>${readsOtherRun}</script>`);
    await writeFile(
      join(sent, 'junit.xml'),
      `<html xmlns="http://www.w3.org/1999/xhtml"><script>document.documentElement.id = 'ran'</script></html>`,
    );
    server = await serveRuns(root, 0);
    runs = `http://127.0.0.1:${(server.address() as AddressInfo).port}/runs/register`;
  });

  afterAll(async () => {
    server?.closeAllConnections();
    server?.close();
    await rm(root, { recursive: true, force: true });
  });

  it('the script of a page reads no other run', async () => {
    const page = await emptyPage();
    await page.goto(`${runs}/sent/report.html`);
    await expect.poll(() => page.title()).toBe('refused');
  });

  it('XML is shown as text', async () => {
    const page = await emptyPage();
    await page.goto(`${runs}/sent/junit.xml`);
    expect(await page.locator('#ran').count()).toBe(0);
    expect(await page.locator('body').textContent()).toContain('<script>');
  });

  it('a report still has its timeline, its links and its downloads', async () => {
    const page = await emptyPage();
    await page.goto(`${runs}/own/report.html#op=1`);
    await page.waitForSelector('html[data-ready]');
    await page.evaluate(`document.querySelectorAll('details').forEach((each) => { each.open = true; })`);
    const saved = page.waitForEvent('download');
    await page.locator('button', { hasText: 'history.jsonl' }).click();
    expect((await saved).suggestedFilename()).toBe('history.jsonl');
    const copy = page.locator('.copied button').first();
    await copy.click();
    await expect.poll(() => copy.textContent()).toMatch(/^(?:Copied|Selected)$/);
  });
});
