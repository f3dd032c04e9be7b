// Programs that speak Maelstrom's protocol, from the command line: right ones, wrong ones, and those that do not keep to it.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { processesIn, repeatable, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

/** Answers each request with what its handler returns, and calls `every` ten times a second. */
const library = `
  const node = { id: '', peers: [] };
  const send = (dest, body) => process.stdout.write(JSON.stringify({ src: node.id, dest, body }) + '\\n');
  module.exports = { node, send, serve(handlers, every = () => {}) {
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, body } = JSON.parse(line);
      if (body.type === 'init') {
        Object.assign(node, { id: body.node_id, peers: body.node_ids.filter((id) => id !== body.node_id) });
        setInterval(every, 100);
      }
      const isGreeting = body.type === 'init' || body.type === 'topology';
      const answer = isGreeting ? {} : handlers[body.type]?.(body);
      if (answer) send(src, { type: body.type + '_ok', ...answer, in_reply_to: body.msg_id });
    });
  } };`;

const programs = {
  library,
  /** Repeats all messages, so that nothing stays lost. */
  gossip: `
    const { node, send, serve } = require('./library.js');
    const all = new Set();
    serve({
      broadcast: ({ message }) => { all.add(message); return {}; },
      gossip: ({ messages }) => { for (const each of messages) all.add(each); },
      read: () => ({ messages: [...all] }),
    }, () => { for (const peer of node.peers) send(peer, { type: 'gossip', messages: [...all] }); });`,
  /** Sends each message once: what a partition loses never arrives. */
  once: `
    const { node, send, serve } = require('./library.js');
    const all = new Set();
    serve({
      broadcast: ({ message }) => {
        all.add(message);
        for (const peer of node.peers) send(peer, { type: 'gossip', message });
        return {};
      },
      gossip: ({ message }) => { all.add(message); },
      read: () => ({ messages: [...all] }),
    });`,
  logs: `
    const logs = {};
    const committed = {};
    require('./library.js').serve({
      send: ({ key, msg }) => ({ offset: (logs[key] ??= []).push(msg) - 1 }),
      poll({ offsets }) {
        const from = (key, first) => (logs[key] ?? []).map((msg, offset) => [offset, msg]).slice(first);
        return { msgs: Object.fromEntries(Object.entries(offsets).map(([key, first]) => [key, from(key, first)])) };
      },
      commit_offsets({ offsets }) {
        for (const [key, offset] of Object.entries(offsets)) committed[key] = offset + (process.ahead ?? 0);
        return {};
      },
      list_committed_offsets: () => ({ offsets: committed }),
    });`,
  /** Says that more records are committed than requested. */
  ahead: `process.ahead = 50; require('./logs.js');`,
  chatty: `console.log('listening'); process.stdin.resume();`,
  silent: `console.error('waiting for a leader'); process.stdin.resume();`,
  broken: `process.stdin.once('data', () => { throw new Error('no such table'); });`,
  mumbling: `require('./library.js').serve({ echo: () => ({ text: 'hello' }) });`,
};

describe('a Maelstrom node', { timeout: 300_000 }, () => {
  let place: Workplace;
  beforeAll(async () => {
    place = await workplace();
    for (const [name, text] of Object.entries(programs))
      await writeFile(join(place.path, `${name}.js`), text);
  });
  afterAll(() => place[Symbol.asyncDispose]());

  const test = (workload: string, program: string, ...flags: readonly string[]) =>
    place.start(
      'test',
      workload,
      '--bin',
      `node ${program}.js`,
      '--time-limit',
      '3s',
      '--rate',
      '40',
      ...flags,
    );

  it('that retransmits lost messages converges', async () => {
    const ended = await test(
      'broadcast',
      'gossip',
      '--nodes',
      '3',
      '--latency',
      '20ms',
      '--final-timeout',
      '2m',
      ...patient,
    );
    expect(ended.stdout).toMatch(/^VALID: .*\nAll nodes converged/);
    expect(ended.exitCode).toBe(exitCodes.valid);
    expect(await processesIn(place.path)).toEqual([]);
  });

  it('that sends everything only once does not converge after a partition', async () => {
    const ended = await test(
      'broadcast',
      'once',
      ...repeatable,
      '--nodes',
      '3',
      '--nemesis-interval',
      '300ms',
    );
    expect(ended.stdout).toMatch(
      /^INVALID: nodes disagree on key s1: in the final reads, n\d has \d+ but n\d does not/,
    );
    expect(ended.exitCode).toBe(exitCodes.violation);
  });

  it.each([
    ['logs', /^VALID: .*\nEvery acknowledged record was delivered in order/],
    [
      'ahead',
      /^INVALID: .*wrong committed offset on key l\d: n0 found committed offset \d+, though clients had/,
    ],
  ])('with committed offsets: %s', async (program, line) => {
    const ended = await test('kafka', program, ...repeatable, '--nodes', '1', '--rate', '100');
    expect(ended.stdout).toMatch(line);
  });

  it.each([
    ['chatty', /\(n0\): wrote a line to stdout that is not a message: listening/],
    ['broken', /n0.* exited .*Error: no such table/],
    [
      'mumbling',
      /\(n0\): replied to echo with \{"type":"echo_ok","text":"hello".*expected echo_ok with a value "echo"/,
    ],
  ])('that violates the protocol gets a one-line error: %s', async (program, line) => {
    const { exitCode, stdout } = await test('echo', program, '--nodes', '1', ...patient);
    expect(stdout.split('\n')[0]).toMatch(line);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });
});
