import { expect, it } from 'vitest';
import { addSecrets } from './known-secrets.ts';
import { LineMasker, maxSecretBytes } from './line-masker.ts';

const secret = 'gehéim-4711';
addSecrets([secret]);

/** What has been written before the flush, and after it. */
function mask(text: string, chunkBytes: number): readonly string[] {
  const written: Buffer[] = [];
  const masker = new LineMasker((bytes) => void written.push(bytes));
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += chunkBytes) masker.add(bytes.subarray(at, at + chunkBytes));
  const before = Buffer.concat(written).toString();
  masker.flush();
  return [before, Buffer.concat(written).toString()];
}

it.each([1, 5, 1_000])('writes whole lines, masked, from chunks of %i bytes', (chunkBytes) => {
  expect(mask(`ü ${secret}\nlast ${secret}`, chunkBytes)).toEqual(['ü ***\n', 'ü ***\nlast ***']);
});

it('does not hold back an endless line, and masks it wherever it is cut', () => {
  const [before = '', after] = mask(`${secret} `.repeat(maxSecretBytes), 4_099);
  expect(before.length).toBeGreaterThan(0);
  expect(after === '*** '.repeat(maxSecretBytes)).toBe(true);
});
