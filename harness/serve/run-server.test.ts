// Tests the pages of `faultline serve` over a real socket, beginning with invalid requests.

import { mkdir, mkdtemp, readFile, realpath, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isQuick } from '../../checkers/sample-size.fixture.ts';
import type { LiveFigures } from '../../reports/html/run-browser/live-page.ts';
import { serveRuns } from './run-server.ts';

let root: string;
let server: Server;
let origin: string;

beforeAll(async () => {
  const place = await realpath(await mkdtemp(join(tmpdir(), 'faultline-serve-')));
  root = join(place, 'runs');
  await writeFile(join(place, 'secret'), 'not yours');
  await makeRun('register', '2026-01-01T000000-000Z', { conclusion: 'valid', seed: 1, fault: 'kill' });
  await makeRun('register', '2026-01-02T000000-000Z', {
    conclusion: 'violation',
    seed: 2,
    fault: 'partition',
  });
  await makeRun('<b>other', '2026-01-03T000000-000Z', { seed: 3, fault: 'pause' });
  await symlink(place, join(root, 'register', '2026-01-01T000000-000Z', 'out'));
  await symlink(join(place, 'secret'), join(root, 'register', '2026-01-01T000000-000Z', 'secret.txt'));
  server = await serveRuns(root, 0);
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(async () => {
  server?.closeAllConnections();
  server?.close();
  await rm(join(root, '..'), { recursive: true, force: true });
});

async function makeRun(
  name: string,
  stamp: string,
  { conclusion, seed, fault }: { conclusion?: string; seed: number; fault: string },
): Promise<void> {
  const directory = join(root, name, stamp);
  await mkdir(join(directory, 'nodes', 'n1'), { recursive: true });
  const plan = {
    name: 'register',
    workload: 'register',
    model: 'cas-register',
    required: [],
    environment: 'local',
    system: { name: 'register' },
    nodes: ['n1'],
    concurrency: 2,
    rate: 10,
    timeLimitMs: 1,
    opTimeoutMs: 1,
    seed,
    faults: [{ name: fault, from: [`start-${fault}`], to: [`stop-${fault}`], colour: '#7b61c9' }],
    command: '',
  };
  const verdict =
    conclusion === undefined
      ? {}
      : { verdict: { conclusion, sentence: `it is ${conclusion}`, partial: false } };
  const startedAt = `${stamp.slice(0, 10)}T00:00:00.000Z`;
  await writeFile(
    join(directory, 'run.json'),
    JSON.stringify({ format: 1, plan, startedAt, versions: {}, ...verdict }),
  );
  const ops = [
    { time: 0, process: 0, type: 'invoke', f: 'write', key: 'k', value: seed },
    { time: seed * 1e6, process: 0, type: 'ok', f: 'write', key: 'k', value: seed },
    { time: 5e8, process: 'nemesis', type: 'invoke', f: `start-${fault}` },
    { time: 6e8, process: 'nemesis', type: 'info', f: `start-${fault}`, value: { status: 'applied' } },
    { time: 1.5e9, process: 1, type: 'invoke', f: 'read', key: 'k' },
    { time: 1.6e9, process: 1, type: 'ok', f: 'read', key: 'k' },
  ];
  await writeFile(join(directory, 'history.jsonl'), `${ops.map((op) => JSON.stringify(op)).join('\n')}\n`);
  await writeFile(join(directory, 'nodes', 'n1', 'out.log'), '<script>alert(1)</script>\n');
  if (conclusion !== undefined) await writeFile(join(directory, 'results.json'), '{}');
}

interface Got {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** Sends the path unchanged; HTTP clients would normalize it. */
function get(path: string, { method = 'GET', host = '127.0.0.1' } = {}): Promise<Got> {
  return new Promise((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    const sent = request({ host: '127.0.0.1', port, path, method, headers: { Host: host } }, (response) => {
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('end', () =>
        resolve({
          status: response.statusCode ?? 0,
          type: response.headers['content-type'] ?? '',
          body: Buffer.concat(chunks).toString(),
        }),
      );
    });
    sent.on('error', reject);
    sent.end();
  });
}

const valid = '/runs/register/2026-01-01T000000-000Z/';
const live = `/runs/${encodeURIComponent('<b>other')}/2026-01-03T000000-000Z/`;

describe('paths outside of runs are not found', () => {
  it.each([
    '/../secret',
    '/runs/../../secret',
    '/runs/register/../../secret',
    `${valid}../../../secret`,
    `${valid}..%2f..%2f..%2fsecret`,
    `${valid}%2e%2e/%2e%2e/%2e%2e/secret`,
    `${valid}out/secret`,
    `${valid}secret.txt`,
    `${valid}out/`,
    `${valid}out/run.zip`,
    `${valid}out/runs/register/`,
    `${valid}..%2f..%2f../`,
    '/runs/register/',
    `${valid}nodes`,
    `${valid}a%00b`,
    `${valid}..%5c..%5csecret`,
    `${valid}%ff`,
    '/runs/%2e%2e/runs/',
    '/runs/register/none/',
    '/etc/passwd',
    '//etc/passwd',
  ])('%s', async (path) => {
    const { status, body } = await get(path);
    expect(status).toBe(404);
    expect(body).not.toContain('not yours');
  });

  it('and requests with another host name or a modifying method are rejected', async () => {
    expect((await get('/', { host: 'evil.example' })).status).toBe(403);
    expect((await get('/', { host: 'localhost:1' })).status).toBe(200);
    for (const method of ['POST', 'PUT', 'DELETE']) expect((await get(valid, { method })).status).toBe(405);
  });
});

describe('the list', () => {
  it('has every run, newest first, with escaped names', async () => {
    const { status, body } = await get('/');
    expect(status).toBe(200);
    const order = ['2026-01-03', '2026-01-02', '2026-01-01'].map((day) => body.indexOf(`${day} 00:00:00`));
    expect(order.every((at) => at > 0)).toBe(true);
    expect(order).toEqual([...order].sort((a, b) => a - b));
    expect(body).not.toContain('<b>other');
    expect(body).not.toContain('<script');
  });

  it.each([
    ['verdict=violation', ['2026-01-02']],
    ['fault=kill', ['2026-01-01']],
    ['text=it+is+valid', ['2026-01-01']],
    ['sort=oldest', ['2026-01-01', '2026-01-02', '2026-01-03']],
    ['workload=none', []],
  ])('%s shows %j', async (query, days) => {
    const { body } = await get(`/?${query}`);
    expect([...body.matchAll(/(2026-01-\d\d) 00:00:00/g)].map(([, day]) => day)).toEqual(days);
  });
});

describe('trends', () => {
  const stamp = (day: number) => `2026-02-0${day}T000000-000Z`;

  afterAll(() => Promise.all(['mine', 'gate'].map((name) => rm(join(root, name), { recursive: true }))));

  it('show the commit with the first violation, also for the runs of gates, as text', async () => {
    const runs = [
      { name: 'mine', day: 1, commit: 'aaaaaaaaaaaa', conclusion: 'valid' },
      { name: `gate/${stamp(2)}/one-test`, day: 2, commit: 'bbbbbbbbbbbb', conclusion: 'violation' },
    ];
    for (const { name, day, commit, conclusion } of runs) {
      await makeRun(name, stamp(day), { conclusion, seed: 1, fault: 'kill' });
      const directory = join(root, name, stamp(day));
      const { plan } = JSON.parse(await readFile(join(directory, 'run.json'), 'utf8')) as { plan: object };
      const versions = { commit, 'commit subject': `<b>${day}</b>` };
      const figures = { availability: { answered: 0.9 }, latencyMs: { p50: 1, p95: 2, p99: 3, max: 4 } };
      await writeFile(join(directory, 'results.json'), JSON.stringify({ plan, versions, ...figures }));
    }
    const { status, body } = await get('/trends?workload=register');
    expect(status).toBe(200);
    expect(body).toMatch(
      /bbbbbbbbb &lt;b&gt;2&lt;\/b&gt;<\/strong>: .*invalid in 1 of 1 run: it is violation/,
    );
    expect(body).not.toContain('<b>');
    expect(body).not.toMatch(/NaN|Infinity|undefined/);
    const [, compared = ''] = /href="(\/compare[^"]*)"/.exec(body) ?? [];
    expect((await get(compared.replaceAll('&amp;', '&'))).body).toContain('<strong>it is violation</strong>');
    expect((await get(`/runs/gate/${stamp(2)}/one-test/${stamp(2)}/results.json`)).status).toBe(200);
  });

  it('say what they need if there is one version only', async () => {
    expect((await get('/trends?workload=none')).body).toContain('two commits or versions');
  });
});

describe('a run', () => {
  it('has its files, with logs as plain text', async () => {
    const { body } = await get(valid);
    expect(body).toContain('nodes/n1/out.log');
    expect(body).not.toContain('secret.txt');
    expect(await get(`${valid}nodes/n1/out.log`)).toEqual({
      status: 200,
      type: 'text/plain; charset=utf-8',
      body: '<script>alert(1)</script>\n',
    });
    expect((await get(valid.slice(0, -1))).status).toBe(301);
  });

  it('can be downloaded as a zip file with exactly its files', async () => {
    const response = await fetch(`${origin}${valid}run.zip`);
    const files = unzipSync(new Uint8Array(await response.arrayBuffer()));
    const directory = '2026-01-01T000000-000Z';
    expect(Object.keys(files).sort()).toEqual(
      ['history.jsonl', 'nodes/n1/out.log', 'results.json', 'run.json'].map((path) => `${directory}/${path}`),
    );
    expect(new TextDecoder().decode(files[`${directory}/results.json`])).toBe('{}');
  });

  it('is not sent as a zip file that would be damaged', async () => {
    await makeRun('large', '2026-01-04T000000-000Z', { conclusion: 'valid', seed: 4, fault: 'kill' });
    const directory = join(root, 'large', '2026-01-04T000000-000Z');
    // Without blocks on the disk.
    await truncate(join(directory, 'nodes', 'n1', 'out.log'), 2 ** 32);
    const { status, body } = await get('/runs/large/2026-01-04T000000-000Z/run.zip');
    expect(status).toBe(501);
    expect(body).toContain(`copy the directory ${directory}`);
    await rm(join(root, 'large'), { recursive: true });
  });

  it('can be compared with another run, with highlighted differences', async () => {
    const query = ['01', '02'].map(
      (day) => `run=${encodeURIComponent(`register/2026-01-${day}T000000-000Z`)}`,
    );
    const { status, body } = await get(`/compare?${query.join('&')}`);
    expect(status).toBe(200);
    expect(body).toContain('<strong>it is violation</strong>');
    expect(body).toMatch(/Fault kill<\/span><\/td><td><strong>1 time,/);
    expect(body).toMatch(/Workload<\/span><\/td><td>register/);
    expect((await get('/compare?run=one')).status).toBe(400);
    expect((await get(`/compare?${query[0]}&run=no%2Fsuch`)).status).toBe(404);
  });

  it('is drawn over another one, with the faults of both', async () => {
    const query = ['01', '02'].map((day) => `run=register%2F2026-01-${day}T000000-000Z`).join('&');
    const { body } = await get(`/compare?${query}`);
    const picture = /<svg class="picture[\s\S]*?<\/svg>/.exec(body)?.[0] ?? '';
    for (const text of ['Median latency', 'per second', '1: kill', '2: partition'])
      expect(picture).toContain(text);
    expect(picture).not.toMatch(/NaN|Infinity|undefined/);
  });

  it('is named if it cannot be compared, with what a reader of the page can do', async () => {
    await makeRun('changed', '2026-01-05T000000-000Z', { conclusion: 'valid', seed: 5, fault: 'kill' });
    const file = join(root, 'changed', '2026-01-05T000000-000Z', 'history.jsonl');
    await writeFile(file, '{"time":0,"process":0,"type":"ok","f":"write","key":"k","value":1}\n');
    const [one, other] = ['changed/2026-01-05', 'register/2026-01-01'].map(
      (run) => `run=${encodeURIComponent(`${run}T000000-000Z`)}`,
    );
    const { status, body } = await get(`/compare?${one}&${other}`);
    expect(status).toBe(500);
    expect(body).toMatch(/The history of changed\/2026-01-05T000000-000Z cannot be read: .*history.jsonl/);
    expect(body).toContain('href="/runs/changed/2026-01-05T000000-000Z/"');
    expect(body.slice(body.indexOf('<main>'))).not.toMatch(/--\w/);
    await rm(join(root, 'changed'), { recursive: true });
  });

  it('can be followed while it is active, and is checked on the way', async () => {
    const stop = new AbortController();
    const response = await fetch(`${origin}${live}events`, { signal: stop.signal });
    const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    const next = async (): Promise<LiveFigures> => {
      while (!text.includes('\n\n')) text += (await reader.read()).value ?? '';
      const [event = '', ...rest] = text.split('\n\n');
      text = rest.join('\n\n');
      return JSON.parse(event.replace(/^data: /, '')) as LiveFigures;
    };
    expect(await next()).toMatchObject({
      operations: 2,
      ok: 2,
      rates: [1, 1],
      faults: ['pause'],
      leaders: { isWatched: false, now: [] },
      ended: false,
    });
    const directory = join(root, '<b>other', '2026-01-03T000000-000Z');
    const lines = [
      { time: 0, wallMs: 0 },
      { time: 1e9, wallMs: 0, node: 'n1', term: 2 },
      { time: 2e9, wallMs: 0, node: 'n2', term: 3 },
      { time: 3e9, wallMs: 0, node: 'n3', term: 1 },
      { time: 4e9, wallMs: 0, node: 'n3' },
      { time: 5e9, wallMs: 0, node: 'n2' },
      { time: 6e9, wallMs: 0, node: 'n2', term: 3 },
    ];
    await writeFile(
      join(directory, 'leaders.jsonl'),
      `${lines.map((line) => JSON.stringify(line)).join('\n')}\n{"ti`,
    );
    await writeFile(join(directory, 'results.json'), '{}');
    let last = await next();
    while (!last.ended) last = await next();
    expect(last.verdict).toContain(' on key k: ');
    expect(last.leaders).toMatchObject({
      isWatched: true,
      now: [
        { node: 'n2', term: 3, since: 6 },
        { node: 'n1', term: 2, since: 1 },
      ],
      changes: 3,
      latest: [
        { node: 'n3', since: 3 },
        { node: 'n2', since: 2 },
        { node: 'n1', since: 1 },
      ],
    });
    stop.abort();
  });

  it('has a live page whose script is allowed by its content security policy', async () => {
    const { body } = await get(`${live}live`);
    expect(body).toMatch(/script-src &#39;sha256-[\w+/]{43}=&#39;;.* connect-src &#39;self&#39;/);
  });
});

it.skipIf(isQuick)('lists a thousand runs', async () => {
  const many = await mkdtemp(join(tmpdir(), 'faultline-serve-'));
  try {
    for (let i = 0; i < 1_000; i++) {
      const directory = join(many, 'r', `run-${String(i).padStart(4, '0')}`);
      await mkdir(directory, { recursive: true });
      await writeFile(
        join(directory, 'run.json'),
        JSON.stringify({ plan: { workload: 'w' }, startedAt: `${i}` }),
      );
    }
    const other = await serveRuns(many, 0);
    const response = await fetch(`http://127.0.0.1:${(other.address() as AddressInfo).port}/?text=run-0`);
    expect(await response.text()).toContain('1,000 of 1,000 runs.');
    other.closeAllConnections();
    other.close();
  } finally {
    await rm(many, { recursive: true, force: true });
  }
});
