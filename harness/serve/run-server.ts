// Serves the runs of one directory over HTTP on 127.0.0.1, read-only, and nothing but
// run directories. Requests with another host name are refused, so that foreign web pages cannot read them.

import { constants, createReadStream } from 'node:fs';
import { access, stat } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { basename, extname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { makeLiveChecker } from '../../checkers/online/make-live-checker.ts';
import { html, prose } from '../../reports/html/escape.ts';
import { browsePage, runPath } from '../../reports/html/run-browser/browse-page.ts';
import { type ComparedRun, comparisonPage } from '../../reports/html/run-browser/comparison.ts';
import { directoryPage } from '../../reports/html/run-browser/directory-page.ts';
import { type LiveFigures, livePage } from '../../reports/html/run-browser/live-page.ts';
import { runListPage } from '../../reports/html/run-browser/run-list.ts';
import { sentenceParts } from '../../reports/model/verdict/sentence-parts.ts';
import { listResults } from '../campaigns/gate/gate-results.ts';
import { runListing } from '../run-directory/list-runs.ts';
import { LiveRun } from '../run-directory/live-run.ts';
import { readSavedPlan, readSavedRun } from '../run-directory/read-run.ts';
import { reasonForPage } from './reason-for-page.ts';
import { filesOf, runDirectory, runFile } from './run-files.ts';
import { makeTrendPage } from './trends/make-trend-page.ts';
import { fitsIntoZip, zippedRun } from './zipped-run.ts';

const liveIntervalMs = 1_000;

/** A page in a run directory is untrusted. Its scripts run in a unique origin, so they cannot read other runs. */
const fileSandbox = 'sandbox allow-scripts allow-downloads';

const contentTypes: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  // As XML, a browser would run its scripts.
  '.xml': 'text/plain; charset=utf-8',
  '.png': 'image/png',
  '.jsonl': 'text/plain; charset=utf-8',
  '.log': 'text/plain; charset=utf-8',
  '.md': 'text/plain; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '': 'text/plain; charset=utf-8',
};

/** Resolves when it listens; port 0 takes a free one. Rejects when the port is not available. */
export function serveRuns(root: string, port: number): Promise<Server> {
  const server = createServer((request, response) => {
    void answer(root, request, response).catch((error: unknown) => {
      const text = reasonForPage(error);
      if (response.headersSent) response.destroy();
      else if ((error as NodeJS.ErrnoException).code === 'EACCES') {
        const why = `The user that runs faultline serve is not allowed to read this: ${text}`;
        refuse(response, 403, 'Not readable', why);
      } else refuse(response, 500, 'This page could not be rendered', text);
    });
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

async function answer(root: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
  response.setHeader('X-Content-Type-Options', 'nosniff');
  response.setHeader('Cache-Control', 'no-store');
  response.setHeader('Referrer-Policy', 'no-referrer');
  if (!isOurName(request.headers.host))
    return refuse(response, 403, 'Forbidden', 'Runs are served only at 127.0.0.1 and localhost.');
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.setHeader('Allow', 'GET, HEAD');
    return refuse(response, 405, 'Method not allowed', 'This server is read-only.');
  }
  const url = readUrl(request.url);
  const [first, name, time, ...rest] = url?.parts ?? [];
  if (url === undefined) return notFound(response);
  if (first === '' && name === undefined)
    return page(response, runListPage(await listResults(root), url.query));
  if (first === 'compare' && name === undefined) return compare(root, url.query, response);
  if (first === 'trends' && name === undefined) return page(response, await makeTrendPage(root, url.query));
  if (first !== 'runs' || name === undefined || time === undefined) return notFound(response);
  // Links on a run's pages are relative to its directory.
  if (rest.length === 0 && (await runDirectory(root, `${name}/${time}`)) !== undefined)
    return redirect(response, 301, `${encodeURIComponent(time)}/`);
  const id = [name, time, ...rest].slice(0, -1).join('/');
  await answerInDirectory(root, id, rest.at(-1) ?? '', response);
}

/** Every directory of a result has the same pages, whether it holds a gate, one of its runs, or a node's files. */
async function answerInDirectory(
  root: string,
  id: string,
  name: string,
  response: ServerResponse,
): Promise<void> {
  const directory = await runDirectory(root, id);
  if (directory === undefined) return notFound(response);
  if (name === '') return page(response, directoryPage(id, await filesOf(directory)));
  const file = await runFile(directory, name);
  if (file !== undefined) return sendFile(file, response);
  if (name === 'run.zip') return zipped(directory, response);
  // Pages link to reports, which may be missing: then the directory is shown.
  if (name === 'report.html') return redirect(response, 302, './');
  const isRun = (await runFile(directory, 'run.json')) !== undefined;
  if (name === 'events' && isRun) return follow(root, directory, response);
  if (name !== 'live') return notFound(response);
  // The report of a gate or a campaign has its state so far.
  return isRun ? page(response, livePage(id)) : redirect(response, 302, 'report.html');
}

function isOurName(host: string | undefined): boolean {
  return /^(?:127\.0\.0\.1|localhost|\[::1\])(?::\d+)?$/.test(host ?? '');
}

/** The parts of the path and the query; undefined for text that is no URL, or not percent-encoded UTF-8. */
function readUrl(
  text = '/',
): { readonly parts: readonly string[]; readonly query: URLSearchParams } | undefined {
  try {
    const { pathname, searchParams } = new URL(text, 'http://127.0.0.1');
    return { parts: pathname.split('/').slice(1).map(decodeURIComponent), query: searchParams };
  } catch {
    return undefined;
  }
}

function page(response: ServerResponse, content: string, status = 200): void {
  response.writeHead(status, { 'Content-Type': 'text/html; charset=utf-8' });
  response.end(content);
}

function redirect(response: ServerResponse, status: 301 | 302, location: string): void {
  response.writeHead(status, { Location: location });
  response.end();
}

function refuse(response: ServerResponse, status: number, title: string, why: string): void {
  const body = html`<p>${prose(why)}</p><p><a href="/">All runs</a></p>`;
  page(response, browsePage({ title, body }), status);
}

function notFound(response: ServerResponse): void {
  refuse(response, 404, 'Not found', 'There is no such page, run or file.');
}

async function sendFile(file: string, response: ServerResponse): Promise<void> {
  await access(file, constants.R_OK);
  const type = contentTypes[extname(file).toLowerCase()] ?? 'application/octet-stream';
  response.writeHead(200, { 'Content-Type': type, 'Content-Security-Policy': fileSandbox });
  await pipeline(createReadStream(file), response);
}

async function zipped(directory: string, response: ServerResponse): Promise<void> {
  const name = basename(directory);
  const files = await filesOf(directory);
  if (!fitsIntoZip(files)) {
    const why = `This run exceeds the 4 GB limit of a zip file. Download its files one by one, or copy the directory ${directory}.`;
    return refuse(response, 501, 'Too large for a zip file', why);
  }
  response.writeHead(200, {
    'Content-Type': 'application/zip',
    'Content-Disposition': `attachment; filename="${name.replaceAll(/[^\w.-]/g, '_')}.zip"`,
  });
  await pipeline(zippedRun(directory, files, name), response);
}

async function compare(root: string, query: URLSearchParams, response: ServerResponse): Promise<void> {
  const ids = query.getAll('run');
  const [a, b] = ids;
  if (a === undefined || b === undefined || ids.length > 2) {
    const why = `Select exactly two runs in the list, not ${ids.length}.`;
    return refuse(response, 400, 'Select two runs', why);
  }
  const runs: (ComparedRun | undefined)[] = [];
  for (const id of [a, b]) {
    try {
      runs.push(await comparedRun(root, id));
    } catch (error) {
      const body = html`<p>The history of ${id} cannot be read: ${prose(reasonForPage(error))}</p>
<p><a href="${runPath(id)}">Its report and its other files</a> · <a href="/">All runs</a></p>`;
      return page(response, browsePage({ title: 'This run cannot be compared', body }), 500);
    }
  }
  const [one, other] = runs;
  if (one === undefined || other === undefined) return notFound(response);
  page(response, comparisonPage(one, other));
}

async function comparedRun(root: string, id: string): Promise<ComparedRun | undefined> {
  const directory = await runDirectory(root, id);
  if (directory === undefined) return undefined;
  const { plan, history, versions } = await readSavedRun(directory);
  const listing = await runListing(root, directory);
  const { conclusion = 'unreadable', sentence = '', startedAt = '' } = listing ?? {};
  return { id, conclusion, sentence, startedAt, history, plan, versions };
}

/** Sends an event a second until the run has ended or the browser has left. */
async function follow(root: string, directory: string, response: ServerResponse): Promise<void> {
  const plan = await readSavedPlan(directory);
  const checker = makeLiveChecker(plan.checker ?? { checker: 'linearizable', model: plan.model });
  const run = new LiveRun(directory, checker, plan.faults);
  await run.follow();
  response.writeHead(200, { 'Content-Type': 'text/event-stream' });
  for (let ended = false; !ended && !response.destroyed;) {
    // Checked before reading, so that the last lines are not missed.
    ended = (await runFile(directory, 'results.json')) !== undefined;
    await run.follow();
    const figures: LiveFigures = {
      ...(await run.figures()),
      ...(ended && (await lastWord(root, directory))),
      quietSeconds: await quietSeconds(directory),
      ended,
    };
    response.write(`data: ${JSON.stringify(figures)}\n\n`);
    if (!ended) await sleep(liveIntervalMs);
  }
  response.end();
}

/** The final check's verdict replaces the online checker's. */
async function lastWord(root: string, directory: string): Promise<{ verdict?: string }> {
  const listing = (await runListing(root, directory)) ?? { sentence: '', reason: '' };
  // The page shows the circumstances beside it.
  const { word, claim, joint, story } = sentenceParts(listing);
  return listing.sentence === '' ? {} : { verdict: word + claim + joint + story };
}

/** Seconds since the last write to the history. */
async function quietSeconds(directory: string): Promise<number> {
  const { mtimeMs } = await stat(join(directory, 'history.jsonl'));
  return Math.max(0, Math.round((Date.now() - mtimeMs) / 1000));
}
