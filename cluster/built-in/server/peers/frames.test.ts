import { describe, expect, test } from 'vitest';
import * as fc from '../../../../checkers/fast-check.fixture.ts';
import { encodeFrame, FrameDecoder, FrameError, frameHeaderBytes } from './frames.ts';

describe('frames', () => {
  test('are decoded as they were, however the bytes are split', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.jsonValue()),
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1 }),
        (payloads, cuts) => {
          const bytes = Buffer.concat(payloads.map((payload) => encodeFrame(payload)));
          const decoder = new FrameDecoder();
          const decoded: unknown[] = [];
          for (let at = 0, cut = 0; at < bytes.length; cut += 1) {
            const size = cuts[cut % cuts.length] ?? 1;
            decoded.push(...decoder.push(bytes.subarray(at, at + size)));
            at += size;
          }
          expect(decoded).toEqual(JSON.parse(JSON.stringify(payloads)));
        },
      ),
    );
  });

  test('a complete frame above the limit is refused', () => {
    const frame = encodeFrame('x'.repeat(20));
    expect([...new FrameDecoder(22).push(frame)]).toEqual(['x'.repeat(20)]);
    expect(() => [...new FrameDecoder(21).push(frame)]).toThrow(FrameError);
  });

  test('a length above the limit is refused before any data arrive', () => {
    const tooLong = encodeFrame('x'.repeat(99)).subarray(0, frameHeaderBytes);
    expect(() => [...new FrameDecoder(100).push(tooLong)]).toThrow('a frame of 101 bytes; expected 1 to 100');
    expect(() => [...new FrameDecoder(100).push(Buffer.alloc(frameHeaderBytes))]).toThrow(
      'a frame of 0 bytes',
    );
  });

  test('a changed bit anywhere is refused', () => {
    const sound = encodeFrame({ kind: 'raft', message: { kind: 'vote', term: 4, granted: true } });
    for (let bit = 0; bit < 8 * sound.length; bit += 1) {
      const damaged = Buffer.from(sound);
      damaged[bit >> 3] = (damaged[bit >> 3] ?? 0) ^ (1 << (bit & 7));
      for (const cut of [0, 5, frameHeaderBytes, sound.length - 1]) {
        const decoder = new FrameDecoder();
        const push = (): unknown[] =>
          [damaged.subarray(0, cut), damaged.subarray(cut)].flatMap((part) => [...decoder.push(part)]);
        expect(push, `bit ${bit}, cut at ${cut}`).toThrow(FrameError);
      }
    }
  });
});
