// The timeline's state: the time window, rows, search and selected operation.

import type { Operations } from '../timeline/operations.ts';
import { type RowKind, type Rows, rowsBy } from '../timeline/rows.ts';
import { type Window, windowAround } from '../timeline/timeline-scale.ts';
import { formatAddress, type TimelineView } from './address.ts';
import { parseSearch, type Search } from './search.ts';

const minWindowUs = 20;

export class ViewState {
  readonly operations: Operations;
  from = 0;
  to: number;
  selected: number | undefined;
  /** Whether only the key of the selected operation is shown. */
  isKeyView = false;
  find = '';
  search: Search;
  rows: Rows;
  firstRow = 0;
  /** False while only the timeline has moved, to the first violation. */
  isRangeChosen = false;
  readonly runDuration: number;
  readonly #draw: () => void;
  #isDirty = false;

  /** `draw` is called at most once per frame. */
  constructor(operations: Operations, draw: () => void) {
    this.operations = operations;
    this.#draw = draw;
    this.runDuration = Math.max(1, operations.data.end);
    this.to = this.runDuration;
    this.search = parseSearch('', operations);
    this.rows = rowsBy('thread', operations);
  }

  requestDraw(): void {
    if (this.#isDirty) return;
    this.#isDirty = true;
    requestAnimationFrame(() => {
      this.#isDirty = false;
      this.#draw();
    });
  }

  show(from: number, to: number): void {
    const length = Math.min(this.runDuration, Math.max(minWindowUs, to - from));
    this.from = Math.max(0, Math.min(this.runDuration - length, from));
    this.to = this.from + length;
    this.isRangeChosen = true;
    this.requestDraw();
  }

  pan(fraction: number): void {
    const delta = (this.to - this.from) * fraction;
    this.show(this.from + delta, this.to + delta);
  }

  /** A `factor` below 1 zooms in. The time `at` keeps its position. */
  zoom(factor: number, at = (this.from + this.to) / 2): void {
    const { waitFrom } = this.operations.data;
    if (this.#isWhole && waitFrom !== undefined && factor < 1) return this.show(0, waitFrom);
    const length = Math.min(this.runDuration, Math.max(minWindowUs, (this.to - this.from) * factor));
    const fraction = (at - this.from) / (this.to - this.from);
    this.show(at - fraction * length, at - fraction * length + length);
  }

  /** Shows the key of this operation, or all keys. */
  showKeyOf(op: number | undefined): void {
    this.isKeyView = op !== undefined;
    this.select(op ?? this.selected);
  }

  /** Whether the operation matches the search and, in the key view, is on that key. */
  readonly matches = (op: number): boolean =>
    this.search.holds(op) &&
    (!this.isKeyView || this.operations.key(op) === this.operations.key(this.selected ?? 0));

  setRows(kind: RowKind): void {
    if (kind !== this.rows.kind) this.rows = rowsBy(kind, this.operations);
    this.firstRow = 0;
    this.requestDraw();
  }

  scrollRows(delta: number): void {
    this.firstRow = Math.max(0, Math.min(this.rows.names.length - 1, this.firstRow + delta));
    this.requestDraw();
  }

  setFind(text: string): void {
    this.find = text;
    this.search = parseSearch(text, this.operations);
    this.requestDraw();
  }

  /** Selects the next or previous operation that matches the search, also outside the window. */
  selectMatch(step: 1 | -1): void {
    const { operations, find, selected } = this;
    const count = operations.length;
    if (find === '') return;
    const start = selected ?? (operations.between(this.from, this.to)[0] ?? 0) - step;
    for (let i = 1; i <= count; i++) {
      const op = (start + step * i + count * 2) % count;
      if (this.matches(op)) return this.select(op);
    }
  }

  /** Moves the window if the operation is outside of it. */
  select(op: number | undefined): void {
    this.selected = op;
    if (op !== undefined) {
      const begin = this.operations.begin[op] as number;
      if (begin < this.from || begin > this.to) {
        const margin = (this.to - this.from) / 2;
        this.show(begin - margin, begin + margin);
      }
    }
    this.requestDraw();
  }

  showViolation(number: number): void {
    const found = this.operations.data.violations[number]?.operations ?? [];
    if (found.length === 0) return;
    const { from, to } = windowAround(this.operations, found);
    this.selected = found[0];
    this.show(from, to);
  }

  /** The range that all pictures and the logs show; undefined for the whole run. */
  get range(): Window | undefined {
    return this.isRangeChosen && !this.#isWhole ? { from: this.from, to: this.to } : undefined;
  }

  get address(): string {
    return formatAddress({
      rows: this.rows.kind,
      find: this.find,
      isKeyView: this.isKeyView,
      ...(this.selected === undefined ? {} : { op: this.operations.number(this.selected) }),
      ...(this.#isWhole ? {} : { from: this.from, to: this.to }),
    });
  }

  restore({ op, from, to, rows, find, isKeyView = false }: TimelineView): void {
    if (rows !== undefined) this.setRows(rows);
    if (find !== undefined) this.setFind(find);
    if (from !== undefined && to !== undefined) this.show(from, to);
    const chosen = op === undefined ? undefined : this.operations.withNumber(op);
    this.isKeyView = isKeyView && chosen !== undefined;
    if (chosen === undefined) return this.requestDraw();
    if (this.#isWhole) {
      const { from: begin, to: end } = windowAround(this.operations, [chosen]);
      const margin = Math.max(end - begin, this.runDuration / 2_000);
      this.show(begin - margin, end + margin);
    }
    this.select(chosen);
  }

  get #isWhole(): boolean {
    return this.from === 0 && this.to === this.runDuration;
  }
}
