import { PassThrough } from 'node:stream';
import { expect, it, onTestFinished, vi } from 'vitest';
import { CaptureTap } from './capture-tap.ts';

/** Answers each request with a mark and a later checkpoint, one byte at a time. */
function fakeCapture() {
  const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
  let time = 0;
  const record = (kind: number) => [kind, 24, ++time, 0, 0, 0, 0, 0, 0, 0];
  stdin.on('data', () => {
    const records = Uint32Array.of(...record(3), ...record(2));
    for (const byte of new Uint8Array(records.buffer)) stdout.write(Buffer.of(byte));
  });
  const streams = { stdin, stdout, stderr, closed: new Promise<void>(() => {}) };
  return {
    ...streams,
    name: 'a',
    addresses: [],
    maxQueueMs: async () => 0,
    launch: vi.fn(async () => streams),
  };
}
type Fake = ReturnType<typeof fakeCapture>;

it('runs nothing until it is started', async () => {
  const capture = fakeCapture();
  const tap = new CaptureTap([capture]);
  await tap.markStart('a');
  await tap.flush();
  expect(tap.take()).toEqual([]);
  expect(capture.launch).not.toHaveBeenCalled();
});

it('starts with a gap if one capture cannot be launched, and stops the others', async () => {
  const capture = fakeCapture();
  const refused = { ...capture, name: 'b', launch: () => Promise.reject(new Error('no binary')) };
  const tap = new CaptureTap([capture, refused]);
  await tap.start(1000);
  await tap.markStart('a');
  expect(tap.take()).toEqual([{ kind: 'gap', reason: 'packets cannot be captured (no binary)' }]);
  expect(capture.stdin.writableEnded).toBe(true);
});

it.each<[string, (capture: Fake) => unknown]>([
  ['the capture on a lost packets', ({ stderr }) => stderr.end('lost packets\n')],
  ['the capture on a exited unexpectedly', ({ stderr }) => stderr.end()],
  ['the engine could not run the capture on a', ({ stdout }) => stdout.write('OCI runtime exec failed')],
  ['the capture on a did not answer within 60 s', () => vi.runAllTimersAsync()],
])('lets a node start when %s', async (reason, fail) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const capture = fakeCapture();
  const tap = new CaptureTap([capture]);
  await tap.start(1000);
  await tap.markStart('a');
  await tap.flush();
  capture.stdin.pause();
  const marked = tap.markStart('a');
  await fail(capture);
  await marked;
  expect(tap.take()).toMatchObject([
    { kind: 'start', node: 'a' },
    { kind: 'gap', reason },
  ]);
});
