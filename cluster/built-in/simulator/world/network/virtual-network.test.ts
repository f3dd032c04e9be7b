import { describe, expect, test } from 'vitest';
import { calmProfile } from '../profile.ts';
import { World } from '../world.ts';
import { dial, linesOf, listen, toB, write } from './virtual-network.fixture.ts';

describe('streams between machines', () => {
  test('deliver all data in order, with a delay for each message', async () => {
    const lines = linesOf({ tailUs: 300_000 });
    await lines.pass(1_000);
    for (let i = 0; i < 200; i++) write(lines, `<${i}>`);
    await lines.pass(1_000);
    expect(lines.notes.join('')).toBe(`a open${Array.from({ length: 200 }, (_, i) => `<${i}>`).join('')}`);
  });

  test('are refused if there is no listener, and fail if there is no such machine', async () => {
    const lines = linesOf();
    await lines.pass(20);
    lines.world.machine('a').kill();
    lines.world.machine('a').start(({ host: { network } }) => {
      for (const address of [
        { host: 'b', port: 9 },
        { host: 'nobody', port: 9 },
      ]) {
        network.connect(address, { onOpen() {}, onData() {}, onClose: (reason) => lines.notes.push(reason) });
      }
    });
    await lines.pass(100);
    expect(lines.notes).toEqual([
      'a open',
      'getaddrinfo ENOTFOUND nobody',
      'b closed: ECONNRESET',
      'connect ECONNREFUSED b:9',
    ]);
  });

  test('a port has one listener, on its own machine, and is free again after its program has ended', async () => {
    const { world, notes, pass } = linesOf();
    await pass(20);
    world.machine('a').kill();
    world.machine('a').start(async ({ host: { network } }) => {
      const closed = { onData() {}, onClose() {} };
      const address = world.address('a', 'peer');
      await network.listen(address, () => closed);
      await network.listen(address, () => closed).catch((error: Error) => notes.push(error.message));
      await network
        .listen(world.address('b', 'peer'), () => closed)
        .catch((error: Error) => notes.push(error.message));
    });
    await pass(20);
    expect(notes.filter((note) => note.startsWith('listen'))).toEqual([
      'listen EADDRINUSE: address already in use a:1000',
      'listen EADDRNOTAVAIL: b:1000 is not of a',
    ]);
    world.machine('b').kill();
    listen({ world, notes, pass, line: undefined });
    await pass(20);
    expect(world.machine('b').state()).toBe('running');
  });

  test('a cut silently holds messages in its direction, and they arrive late and in order', async () => {
    const lines = linesOf();
    await lines.pass(20);
    write(lines, 'before');
    await lines.pass(20);
    lines.world.network.setRule(toB, { kind: 'drop' });
    expect(lines.world.network.reaches(toB)).toBe(false);
    expect(lines.world.network.reaches({ from: 'b', to: 'a' })).toBe(true);
    for (const text of ['1', '2', '3']) write(lines, text);
    await lines.pass(5_000);
    expect(lines.notes).toEqual(['a open', 'before']);
    expect(lines.line?.backlog).toBe(0);
    lines.world.network.heal();
    write(lines, '4');
    await lines.pass(calmProfile.network.maxRetransmitUs / 1000 + 30);
    expect(lines.notes).toEqual(['a open', 'before', '1', '2', '3', '4']);
  });

  test('messages in flight at the start of a cut are held too', async () => {
    const lines = linesOf({ minUs: 10_000 });
    await lines.pass(50);
    write(lines, 'late');
    await lines.pass(5);
    lines.world.network.setRule(toB, { kind: 'drop' });
    await lines.pass(100);
    expect(lines.notes).toEqual(['a open']);
    lines.world.network.setRule(toB, undefined);
    await lines.pass(2_000);
    expect(lines.notes).toEqual(['a open', 'late']);
  });

  test('a connection without any delivery times out, but only at its sender', async () => {
    const lines = linesOf({ silenceUs: 3_000_000 });
    await lines.pass(20);
    lines.world.network.setRule(toB, { kind: 'drop' });
    write(lines, 'lost');
    await lines.pass(2_900);
    expect(lines.notes).toEqual(['a open']);
    await lines.pass(200);
    expect(lines.notes).toEqual(['a open', 'a closed: ETIMEDOUT']);
    lines.world.network.heal();
    await lines.pass(5_000);
    expect(lines.notes).toEqual(['a open', 'a closed: ETIMEDOUT']);
  });

  test('an end that missed the end of its connection gets an error when it next sends something', async () => {
    const lines = linesOf({ silenceUs: 3_000_000 });
    await lines.pass(20);
    lines.world.network.setRule({ from: 'b', to: 'a' }, { kind: 'drop' });
    lines.world.machine('b').kill();
    write(lines, 'still there?');
    await lines.pass(3_100);
    lines.world.network.heal();
    await lines.pass(5_000);
    expect(lines.notes).toEqual(['a open']);
    write(lines, 'anybody there?');
    await lines.pass(50);
    expect(lines.notes).toEqual(['a open', 'a closed: ECONNRESET']);
  });

  test('a new connection through a cut opens when the cut has healed', async () => {
    const lines = linesOf();
    lines.world.network.setRule(toB, { kind: 'drop' });
    await lines.pass(3_000);
    expect(lines.notes).toEqual([]);
    lines.world.network.heal();
    await lines.pass(1_100);
    expect(lines.notes).toEqual(['a open']);
  });

  test('a reset rule breaks open and new connections until it is removed', async () => {
    const lines = linesOf();
    await lines.pass(20);
    write(lines, 'lost');
    lines.world.network.setRule(toB, { kind: 'reset' });
    await lines.pass(100);
    expect(lines.notes).toEqual(['a open', 'a closed: ECONNRESET', 'b closed: ECONNRESET']);
    lines.world.machine('a').kill();
    dial(lines);
    await lines.pass(100);
    expect(lines.notes.slice(3)).toEqual(['a closed: connect ECONNRESET b:1000']);
  });

  test('delay, limit and loss slow messages down, and keep their order', async () => {
    const tookMs = async (
      rule: Parameters<World['network']['setRule']>[1],
      texts: readonly string[],
    ): Promise<number> => {
      const lines = linesOf();
      await lines.pass(50);
      lines.world.network.setRule(toB, rule);
      const begunUs = lines.world.time.nowUs;
      for (const text of texts) write(lines, text);
      await lines.world.time.run(() => lines.notes.length > texts.length);
      expect(lines.notes.slice(1)).toEqual(texts);
      return (lines.world.time.nowUs - begunUs) / 1000;
    };
    const texts = Array.from({ length: 20 }, (_, i) => `text ${i}`.padEnd(100, '.'));
    expect(await tookMs(undefined, texts)).toBeLessThan(25);
    const delayed = await tookMs({ kind: 'delay', delayMs: 300, jitterMs: 50 }, texts);
    expect(delayed).toBeGreaterThan(300);
    expect(delayed).toBeLessThan(375);
    expect(await tookMs({ kind: 'limit', bytesPerSecond: 1000 }, texts)).toBeGreaterThanOrEqual(2_000);
    expect(await tookMs({ kind: 'loss', share: 0.5 }, texts)).toBeGreaterThan(200);
  });

  test('messages that wait for a slow link arrive soon after the limit is removed, in order and before all later ones', async () => {
    const { maxRetransmitUs } = calmProfile.network;
    for (const widen of [
      ({ network }: World) => network.heal(),
      ({ network }: World) => network.setRule(toB, undefined),
      ({ network }: World) => network.setRule(toB, { kind: 'delay', delayMs: 1 }),
    ]) {
      const lines = linesOf();
      await lines.pass(50);
      lines.world.network.setRule(toB, { kind: 'limit', bytesPerSecond: 1000 });
      const texts = Array.from({ length: 20 }, (_, i) => `<${i}>`.padEnd(1000, '.'));
      for (const text of texts) write(lines, text);
      await lines.pass(2_500);
      expect(lines.notes).toEqual(['a open', ...texts.slice(0, 2)]);
      widen(lines.world);
      write(lines, 'after');
      await lines.pass(maxRetransmitUs / 1000 + 30);
      expect(lines.notes).toEqual(['a open', ...texts, 'after']);
      lines.world.network.setRule(toB, { kind: 'limit', bytesPerSecond: 1000 });
      write(lines, 'narrow again');
      await lines.pass(50);
      expect(lines.notes.at(-1)).toBe('narrow again');
    }
  });

  test('messages that a rule has lost repeatedly arrive soon after it is removed', async () => {
    const lines = linesOf();
    await lines.pass(50);
    lines.world.network.setRule(toB, { kind: 'loss', share: 1 });
    write(lines, 'lost');
    await lines.pass(2_000);
    lines.world.network.setRule(toB, undefined);
    write(lines, 'after');
    await lines.pass(calmProfile.network.maxRetransmitUs / 1000 + 30);
    expect(lines.notes).toEqual(['a open', 'lost', 'after']);
  });

  test('the end of a connection and the start of another arrive soon after the limit of a slow link is removed', async () => {
    const lines = linesOf();
    const { world, notes, pass } = lines;
    await pass(20);
    world.network.setRule(toB, { kind: 'limit', bytesPerSecond: 1000 });
    write(lines, 'x'.repeat(20_000));
    world.machine('a').kill();
    dial(lines);
    await pass(5_000);
    expect(notes).toEqual(['a open']);
    world.network.heal();
    await pass(calmProfile.network.maxRetransmitUs / 1000 + 30);
    expect(notes).toEqual(['a open', 'x'.repeat(20_000), 'b closed: ECONNRESET', 'a open']);
  });

  test('the backlog of a connection is what a slow link has not taken yet', async () => {
    const lines = linesOf();
    await lines.pass(20);
    lines.world.network.setRule(toB, { kind: 'limit', bytesPerSecond: 100_000 });
    for (let i = 0; i < 30; i++) write(lines, 'x'.repeat(10_000));
    // The send buffer of a socket takes 128 KiB.
    expect(lines.line?.backlog).toBe(300_000 - 131_072);
    await lines.pass(1_050);
    expect(lines.line?.backlog).toBe(200_000 - 131_072);
    await lines.pass(2_000);
    expect(lines.line?.backlog).toBe(0);
  });

  test('a killed process closes its connections after its last message, and a powered-off machine sends nothing', async () => {
    const lines = linesOf();
    await lines.pass(20);
    write(lines, 'last words');
    lines.world.machine('a').kill();
    await lines.pass(100);
    expect(lines.notes).toEqual(['a open', 'last words', 'b closed: ECONNRESET']);
    const other = linesOf();
    await other.pass(20);
    other.world.machine('b').powerOff();
    write(other, 'into the dark');
    await other.pass(2_000);
    expect(other.notes).toEqual(['a open']);
    other.world.machine('b').powerOn();
    await other.pass(2_000);
    expect(other.notes).toEqual(['a open', 'a closed: ECONNRESET']);
  });

  test('a paused program gets all waiting messages at once when it resumes, in order', async () => {
    const lines = linesOf();
    await lines.pass(20);
    lines.world.machine('b').pause();
    for (const text of ['1', '2']) write(lines, text);
    await lines.pass(1_000);
    write(lines, '3');
    await lines.pass(1_000);
    expect(lines.notes).toEqual(['a open']);
    const resumedUs = lines.world.time.nowUs;
    lines.world.machine('b').resume();
    await lines.world.time.run(() => lines.notes.length === 4);
    expect(lines.notes).toEqual(['a open', '1', '2', '3']);
    expect(lines.world.time.nowUs).toBe(resumedUs);
  });
});
