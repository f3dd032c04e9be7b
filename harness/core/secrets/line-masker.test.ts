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

it.each([1, 5, 1_000])('masks chunks of %i bytes', (chunkBytes) => {
  const [, after] = mask(`ü ${secret}\ndb://app:hunter2@db last ${secret}`, chunkBytes);
  expect(after).toBe('ü ***\ndb://app:***@db last ***');
});

it('holds back an unfinished line only if it may end in a secret', () => {
  expect(mask(`waiting for ${secret}...`, 1_000)[0]).toBe('waiting for ***...');
  expect(mask(`waiting for ${secret.slice(0, 3)}`, 1_000)[0]).toBe('');
});

it('does not hold back an endless line, and masks it wherever it is cut', () => {
  const [before = '', after] = mask(secret.repeat(maxSecretBytes), 4_099);
  expect(before.length).toBeGreaterThan(0);
  expect(after === '***'.repeat(maxSecretBytes)).toBe(true);
});
