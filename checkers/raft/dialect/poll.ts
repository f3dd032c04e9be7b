// Counts the evidence for and against a habit, so that one odd message does not decide it.

export class Poll {
  #yes = 0;
  #all = 0;

  add(isYes: boolean): void {
    this.#all++;
    if (isYes) this.#yes++;
  }

  get isUnanimous(): boolean {
    return this.reaches(1);
  }

  /** False without any evidence. */
  reaches(share: number): boolean {
    return this.#yes > 0 && this.#yes >= share * this.#all;
  }
}
