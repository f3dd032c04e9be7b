// A fast digest for comparing states. It is not a cryptographic hash.

/** Two lanes of FNV-1a over UTF-16 units, with different offsets and one lane mixed into the other. */
export class Digest {
  #low = 0x811c9dc5;
  #high = 0x050c5d1f;

  add(text: string): this {
    let [low, high] = [this.#low, this.#high];
    for (let position = 0; position < text.length; position += 1) {
      const unit = text.charCodeAt(position);
      low = Math.imul(low ^ unit, 0x01000193);
      high = Math.imul(high ^ unit ^ (low >>> 15), 0x01000193);
    }
    this.#low = low;
    this.#high = high;
    return this;
  }

  /** Two numbers of 32 bits. */
  get lanes(): readonly [low: number, high: number] {
    return [this.#low, this.#high];
  }

  /** 16 hexadecimal digits. */
  get hex(): string {
    return hex(this.#high) + hex(this.#low);
  }
}

function hex(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}
