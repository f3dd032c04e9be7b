// The one state of a page. Controls change it, and every part of the page, including its address, is drawn from it.

import type { View } from './address.ts';

/** Charts and tables scan every operation, and browsers limit how often the address may change. */
const settleMs = 80;

export class ViewState {
  #view: View = {};
  readonly #eachFrame: (() => void)[] = [];
  readonly #whenSettled: (() => void)[] = [];
  #frame: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  get view(): View {
    return this.#view;
  }

  replace(view: View): void {
    this.#view = view;
    this.requestDraw();
  }

  update(change: View): void {
    this.replace({ ...this.#view, ...change });
  }

  /** `draw` is called at most once per frame while the view changes. */
  onChange(draw: () => void): void {
    this.#eachFrame.push(draw);
  }

  /** `draw` is called when the view has stopped changing. */
  onSettled(draw: () => void): void {
    this.#whenSettled.push(draw);
  }

  requestDraw(): void {
    this.#frame ??= requestAnimationFrame(() => this.#drawFrame());
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#drawSettled(), settleMs);
  }

  /** Draws at once what is waiting to be drawn. */
  flush(): void {
    if (this.#frame !== undefined) this.#drawFrame();
    if (this.#timer !== undefined) this.#drawSettled();
  }

  #drawFrame(): void {
    cancelAnimationFrame(this.#frame ?? 0);
    this.#frame = undefined;
    for (const draw of this.#eachFrame) draw();
  }

  #drawSettled(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const draw of this.#whenSettled) draw();
  }
}
