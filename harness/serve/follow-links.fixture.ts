// Follows every link in a directory of results, as `faultline serve` shows it and as a browser opens its files from disk.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { entriesBelow } from '../core/entries-below.ts';
import { directories } from '../run-directory/list-runs.ts';
import { serveRuns } from './run-server.ts';

export interface FollowedLinks {
  /** Each as `page → link: why`. */
  readonly dead: readonly string[];
  /** For each stored page that leads back to another, as `run → gate`. Both are directories, with `TIME` for each start time. */
  readonly back: readonly string[];
}

export async function followLinks(root: string): Promise<FollowedLinks> {
  const onDisk = await followOnDisk(root);
  return { dead: [...(await deadInServe(root)), ...onDisk.dead], back: onDisk.back };
}

/** The words of each row in the list of results. */
export async function listedRows(root: string, query = ''): Promise<readonly string[]> {
  using server = await startServer(root);
  const page = await (await fetch(`${server.origin}/?${query}`)).text();
  const rows = page.match(/<tr[^>]*><td[\s\S]*?<\/tr>/g) ?? [];
  return rows.map((row) => row.replaceAll(/(?:<[^>]*>|\s)+/g, ' ').trim());
}

async function startServer(root: string): Promise<Disposable & { readonly origin: string }> {
  const server = await serveRuns(root, 0);
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      server.close();
      server.closeAllConnections();
    },
  };
}

interface Link {
  readonly url: URL;
  readonly isBack: boolean;
}

function linksIn(page: string, base: string | URL): readonly Link[] {
  // The live view shows its link to the report only when the run has ended.
  const markup = page.replaceAll(/<script[\s\S]*?<\/script>|<span id="report" hidden>.*?<\/span>/g, '');
  const links = [...markup.matchAll(/<a ([^>]*?)href="([^"]*)"/g)].map(([, attributes = '', href = '']) => ({
    url: new URL(href.replaceAll('&amp;', '&'), base),
    isBack: attributes.includes('rel="up"'),
  }));
  const [, stream] = /new EventSource\('(\w+)'\)/.exec(page) ?? [];
  return stream === undefined ? links : [...links, { url: new URL(stream, base), isBack: false }];
}

/** A fragment with `=` is a view of the timeline, and names no element. */
function lacksFragment(page: string, { hash }: URL): boolean {
  return hash !== '' && !hash.includes('=') && !page.includes(` id="${decodeURIComponent(hash.slice(1))}"`);
}

/** Begins at the list, and at each result, since the list has no scorecards and no runs of `keep`. */
async function deadInServe(root: string): Promise<readonly string[]> {
  using server = await startServer(root);
  const starts = ['/'];
  for (const name of await directories(root))
    for (const time of await directories(join(root, name))) starts.push(`/runs/${name}/${time}/`);
  const queue = starts.map((path) => ({ from: 'start', url: new URL(path, server.origin) }));
  const answers = new Map<string, Answer>();
  const dead: string[] = [];
  for (const { from, url } of queue) {
    const path = url.pathname + url.search;
    if (url.origin !== server.origin) {
      dead.push(`${from} → ${url.href}: leaves the server`);
      continue;
    }
    const isNew = !answers.has(path);
    const answer = answers.get(path) ?? (await answerTo(url));
    answers.set(path, answer);
    const { status, page } = answer;
    if (status !== 200) dead.push(`${from} → ${path}: status ${status}`);
    else if (lacksFragment(page, url)) dead.push(`${from} → ${path}${url.hash}: no such element`);
    if (isNew) queue.push(...linksIn(page, url).map((link) => ({ from: path, url: link.url })));
  }
  return dead;
}

interface Answer {
  readonly status: number;
  /** Empty for anything but a page. */
  readonly page: string;
}

/** A redirect stands in for a page that is missing, so it is not followed. */
async function answerTo(url: URL): Promise<Answer> {
  const response = await fetch(url, { redirect: 'manual' });
  const { status, headers, body } = response;
  if (headers.get('content-type')?.startsWith('text/html')) return { status, page: await response.text() };
  await body?.cancel();
  return { status, page: '' };
}

async function followOnDisk(root: string): Promise<FollowedLinks> {
  const pages = (await entriesBelow(root)).filter((entry) => entry.isFile() && entry.name.endsWith('.html'));
  const nameOf = (file: string): string =>
    relative(root, dirname(file)).replaceAll(/\d{4}-\d\d-\d\dT[\d-]+Z/g, 'TIME');
  const [dead, back]: [string[], string[]] = [[], []];
  for (const file of pages.map(({ parentPath, name }) => join(parentPath, name))) {
    const page = await readFile(file, 'utf8');
    for (const { url, isBack } of linksIn(page, pathToFileURL(file))) {
      const target = fileURLToPath(url);
      if (!existsSync(target)) dead.push(`${file} → ${target}: no such file`);
      else if (lacksFragment(target === file ? page : await readFile(target, 'utf8'), url))
        dead.push(`${file} → ${target}${url.hash}: no such element`);
      if (isBack) back.push(`${nameOf(file)} → ${nameOf(target)}`);
    }
  }
  return { dead, back: back.toSorted() };
}
