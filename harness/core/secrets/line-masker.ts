// Masks the secrets in a process's output before it is written. A secret may span chunks, so an unfinished line is held back if it may end in one.

import { maskSecrets, mayEndInSecret } from './known-secrets.ts';

/** Longer than any secret's line. */
export const maxSecretBytes = 2 ** 14;

export class LineMasker {
  readonly #write: (bytes: Buffer) => void;
  /** One character per byte. */
  #rest = '';

  constructor(write: (bytes: Buffer) => void) {
    this.#write = write;
  }

  add(chunk: Buffer): void {
    this.#rest += chunk.toString('latin1');
    this.#release(this.#rest.lastIndexOf('\n') + 1);
    if (this.#rest !== '' && !mayEndInSecret(this.#rest)) this.flush();
    if (this.#rest.length < 4 * maxSecretBytes) return;
    // Mask the line before cutting it, since the cut may fall within a secret.
    this.#rest = maskSecrets(this.#rest);
    this.#release(this.#rest.length - maxSecretBytes);
  }

  /** Writes what was held back. Call this once the process has exited. */
  flush(): void {
    this.#release(this.#rest.length);
  }

  #release(length: number): void {
    if (length <= 0) return;
    this.#write(Buffer.from(maskSecrets(this.#rest.slice(0, length)), 'latin1'));
    this.#rest = this.#rest.slice(length);
  }
}

export async function* maskedBlocks(
  blocks: AsyncIterable<Buffer> | Iterable<Buffer>,
): AsyncGenerator<Buffer> {
  const masked: Buffer[] = [];
  const masker = new LineMasker((bytes) => masked.push(bytes));
  for await (const block of blocks) {
    masker.add(block);
    yield* masked.splice(0);
  }
  masker.flush();
  yield* masked;
}
