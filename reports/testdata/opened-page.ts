// Opens reports in a real browser and records unexpected events. If none is installed, the tests are skipped with a note, but fail on
// a build server.

import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe } from 'vitest';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { htmlReport } from '../html/html-report.ts';

const executablePath =
  process.env['FAULTLINE_CHROMIUM'] ??
  [
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  ].find((path) => existsSync(path));

const args = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run'];
const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync'];

export interface Opened {
  readonly page: Page;
  /** Console messages, page errors, dialogs, and requests other than the file itself. */
  readonly incidents: string[];
}

export interface OpenOptions {
  readonly width?: number;
  readonly scripts?: boolean;
  readonly hash?: string;
}

export interface BrowserPages {
  /** Resolves when the page's script has finished. */
  readonly open: (run: TestRun, options?: OpenOptions) => Promise<Opened>;
  readonly emptyPage: () => Promise<Page>;
}

/** A group of tests that share a browser. */
export function describeInBrowser(title: string, tests: (pages: BrowserPages) => void): void {
  const isMissing = executablePath === undefined && process.env['CI'] !== 'true';
  const why = isMissing ? ' (skipped: no Chromium found; set FAULTLINE_CHROMIUM to its path)' : '';
  describe.skipIf(isMissing)(`${title}${why}`, () => {
    let browser: Browser;
    let directory: string;

    beforeAll(async () => {
      if (executablePath === undefined) throw new Error('no Chromium found: set FAULTLINE_CHROMIUM to its path');
      browser = await chromium.launch({ executablePath, args: [...args, ...quiet] });
      directory = await mkdtemp(join(tmpdir(), 'faultline-report-'));
    });

    afterAll(async () => {
      await browser?.close();
      if (directory !== undefined) await rm(directory, { recursive: true, force: true });
    });

    tests({
      emptyPage: () => browser.newPage(),
      async open(run, { width = 1280, scripts = true, hash = '' } = {}) {
        const path = join(directory, `report-${crypto.randomUUID()}.html`);
        await writeFile(path, htmlReport.render(run)[0]?.content ?? '');
        const page = await browser.newPage({
          viewport: { width, height: 900 },
          colorScheme: 'light',
          javaScriptEnabled: scripts,
        });
        const incidents: string[] = [];
        page.on('console', (message) => incidents.push(`console: ${message.text()}`));
        page.on('pageerror', (error) => incidents.push(`error: ${error.message}`));
        page.on('dialog', (dialog) => {
          incidents.push(`dialog: ${dialog.message()}`);
          void dialog.dismiss();
        });
        const url = pathToFileURL(path).href;
        page.on('request', (request) => {
          if (!request.url().startsWith(url) && !/^(?:data|blob):/.test(request.url()))
            incidents.push(`request: ${request.url()}`);
        });
        await page.goto(url + hash);
        const isExplored = (await page.locator('#operations-data, #explorer').count()) > 0;
        if (isExplored && scripts) await page.waitForSelector('html[data-ready]');
        return { page, incidents };
      },
    });
  });
}
