import { describe, expect, test } from 'vitest';
import type { HttpChannel } from '../../../../../harness/api/http-transport.ts';
import { type Lines, linesOf, listen } from './virtual-network.fixture.ts';
import { clientsName } from './virtual-network.ts';

describe('clients', () => {
  const never = new AbortController().signal;

  async function client(lines: Lines, signal = never): Promise<HttpChannel> {
    const { world } = lines;
    await lines.pass(20);
    return world.time.runFor(world.network.openHttp(world.address('b', 'client'), signal));
  }

  test('get their replies, one after the other on one connection', async () => {
    const lines = linesOf();
    const connection = await client(lines);
    const { time } = lines.world;
    for (const path of ['/x', '/slow']) {
      const reply = await time.runFor(connection.attempt({ method: 'GET', path }, never));
      expect(reply).toEqual({ kind: 'replied', status: 200, body: `done ${path}` });
    }
    const large = { method: 'PUT', path: '/y', body: 'x'.repeat(11) } as const;
    await time.runFor(connection.attempt(large, never));
    expect(lines.notes.slice(1)).toEqual(['GET /x ', 'GET /slow ', 'PUT /y too large']);
  });

  test('learn whether a request was sent', async () => {
    const lines = linesOf();
    const { world } = lines;
    const connection = await client(lines);
    const pending = connection.attempt({ method: 'GET', path: '/slow' }, never);
    await lines.pass(50);
    world.machine('b').kill();
    expect(await world.time.runFor(pending)).toMatchObject({
      kind: 'broken',
      wasSent: true,
      error: { message: 'ECONNRESET', code: 'ECONNRESET' },
    });
    const refused = await world.time.runFor(connection.attempt({ method: 'GET', path: '/x' }, never));
    expect(refused).toMatchObject({ kind: 'broken', wasSent: false, error: { code: 'ECONNREFUSED' } });
    const opening = world.network.openHttp(world.address('b', 'client'), never);
    await expect(world.time.runFor(opening)).rejects.toThrow('connect ECONNREFUSED b:1001');
    listen(lines);
    await lines.pass(20);
    expect(await world.time.runFor(connection.attempt({ method: 'GET', path: '/x' }, never))).toMatchObject({
      kind: 'replied',
    });
  });

  test('get no reply after they have given up, but a request that a cut has held may still arrive', async () => {
    const lines = linesOf();
    const { world } = lines;
    const connection = await client(lines);
    world.network.setRule({ from: clientsName, to: 'b' }, { kind: 'drop' });
    const timeout = new AbortController();
    const pending = connection.attempt({ method: 'PUT', path: '/x', body: '1' }, timeout.signal);
    await lines.pass(500);
    timeout.abort(new Error('too slow'));
    expect(await world.time.runFor(pending)).toMatchObject({
      kind: 'broken',
      wasSent: true,
      error: { message: 'too slow' },
    });
    expect(lines.notes).toEqual(['a open']);
    world.network.heal();
    await lines.pass(2_000);
    expect(lines.notes).toEqual(['a open', 'PUT /x 1']);
  });

  test('have sent nothing if they give up before there is a connection', async () => {
    const lines = linesOf();
    const { world } = lines;
    await lines.pass(20);
    world.machine('b').powerOff();
    const timeout = new AbortController();
    const opening = world.network.openHttp(world.address('b', 'client'), timeout.signal);
    await lines.pass(3_000);
    timeout.abort(new Error('too slow'));
    await expect(world.time.runFor(opening)).rejects.toThrow('too slow');
  });

  test('a handler that throws ends its program, and the exit contains the error', async () => {
    const lines = linesOf();
    const { world } = lines;
    const exits: unknown[] = [];
    world.machine('b').onUnexpectedExit = (exit) => exits.push(exit);
    const connection = await client(lines);
    await world.time.runFor(connection.attempt({ method: 'GET', path: '/broken' }, never));
    expect(exits).toEqual([
      { code: 1, lastWords: expect.stringMatching(/^fatal: Error: broken\n +at .*virtual-network/) },
    ]);
    expect(world.machine('b').state()).toBe('dead');
  });
});
