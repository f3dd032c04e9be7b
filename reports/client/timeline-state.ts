// What the page's view means for the timeline: its window, rows, search and selected operation, and the ways to change them.

import type { Operations } from '../timeline/operations.ts';
import { maxRows, type RowKind, type Rows, rowsBy } from '../timeline/rows.ts';
import { type Window, windowAround } from '../timeline/timeline-scale.ts';
import { selectedRange, type View } from './address.ts';
import { parseSearch, type Search } from './search.ts';
import type { ViewState } from './view-state.ts';

const minWindowUs = 20;
/** Operations are numbered from 1. */
const noOperation = 0;

export class TimelineState {
  readonly page: ViewState;
  readonly operations: Operations;
  readonly runDuration: number;
  /** The operations of each violation that has some in the page, the culprit first. */
  readonly violations: readonly (readonly number[])[];
  readonly #wholeRun: Window;
  /** Shown until a range is selected. The rest of the page does not follow it. */
  readonly #firstWindow: Window;
  #rows: Rows | undefined;
  #search: { readonly text: string; readonly parsed: Search } | undefined;

  constructor(page: ViewState, operations: Operations) {
    this.page = page;
    this.operations = operations;
    this.runDuration = Math.max(1, operations.data.end);
    this.violations = operations.data.violations
      .map((violation) => violation.operations)
      .filter((ops) => ops.length > 0);
    this.#wholeRun = { from: 0, to: this.runDuration };
    const [first] = this.violations;
    this.#firstWindow = first === undefined ? this.#wholeRun : windowAround(operations, first);
  }

  get from(): number {
    return this.#window.from;
  }

  get to(): number {
    return this.#window.to;
  }

  /** The range that all pictures and the logs show; undefined for the whole run. */
  get range(): Window | undefined {
    return selectedRange(this.page.view);
  }

  get selected(): number | undefined {
    const { op, range } = this.page.view;
    if (op !== undefined) return this.operations.withNumber(op);
    return range === undefined ? this.violations[0]?.[0] : undefined;
  }

  /** Whether only the key of the selected operation is shown. */
  get isKeyView(): boolean {
    return this.page.view.isKeyView === true && this.selected !== undefined;
  }

  get find(): string {
    return this.page.view.find ?? '';
  }

  get search(): Search {
    const text = this.find;
    if (this.#search?.text !== text) this.#search = { text, parsed: parseSearch(text, this.operations) };
    return this.#search.parsed;
  }

  get rows(): Rows {
    const kind = this.page.view.rows ?? 'thread';
    if (this.#rows?.kind !== kind) this.#rows = rowsBy(kind, this.operations);
    return this.#rows;
  }

  get firstRow(): number {
    return Math.min(this.rows.names.length - 1, this.page.view.firstRow ?? this.#firstRowFor(this.selected));
  }

  /** Whether the operation matches the search and, in the key view, is on that key. */
  readonly matches = (op: number): boolean =>
    this.search.holds(op) &&
    (!this.isKeyView || this.operations.key(op) === this.operations.key(this.selected ?? 0));

  show(from: number, to: number): void {
    const length = Math.round(Math.min(this.runDuration, Math.max(minWindowUs, to - from)));
    const start = Math.round(Math.max(0, Math.min(this.runDuration - length, from)));
    this.#store(this.selected, { from: start, to: start + length });
  }

  pan(fraction: number): void {
    const delta = (this.to - this.from) * fraction;
    this.show(this.from + delta, this.to + delta);
  }

  /** A `factor` below 1 zooms in. The time `at` keeps its position. */
  zoom(factor: number, at = (this.from + this.to) / 2): void {
    const { waitFrom } = this.operations.data;
    if (this.#isWhole(this.#window) && waitFrom !== undefined && factor < 1) return this.show(0, waitFrom);
    const length = Math.min(this.runDuration, Math.max(minWindowUs, (this.to - this.from) * factor));
    const fraction = (at - this.from) / (this.to - this.from);
    this.show(at - fraction * length, at - fraction * length + length);
  }

  /** Shows the key of this operation, or all keys. */
  showKeyOf(op: number | undefined): void {
    this.select(op ?? this.selected);
    this.page.update({ isKeyView: op !== undefined });
  }

  setRows(rows: RowKind): void {
    this.page.update({ rows, firstRow: undefined });
  }

  scrollRows(delta: number): void {
    this.#setFirstRow(Math.max(0, Math.min(this.rows.names.length - 1, this.firstRow + delta)));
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

  /** Moves the window and the rows if the operation is outside of them. */
  select(op: number | undefined): void {
    const { from, to, firstRow, operations } = this;
    this.#store(op, this.page.view.range === undefined ? undefined : { from, to });
    const row = op === undefined ? firstRow : (this.rows.row[op] as number);
    this.#setFirstRow(row >= firstRow && row < firstRow + maxRows ? firstRow : this.#firstRowFor(op));
    if (op === undefined) return this.page.update({ isKeyView: false });
    const begin = operations.begin[op] as number;
    if (begin > to || (operations.end[op] as number) < from)
      this.show(begin - (to - from) / 2, begin + (to - from) / 2);
  }

  /** Goes on from the violation whose culprit is selected, or else from the one that was shown last. */
  showNextViolation(step: 1 | -1): void {
    const { violations, selected } = this;
    const count = violations.length;
    if (count === 0) return;
    const last = (this.page.view.violation ?? 0) % count;
    const current = [last, ...violations.keys()].find((each) => violations[each]?.[0] === selected) ?? last;
    const violation = (current + step + count) % count;
    const ops = violations[violation] ?? [];
    const { from, to } = windowAround(this.operations, ops);
    this.page.update({ violation });
    this.select(ops[0]);
    this.show(from, to);
  }

  /** Fits a range from an address into the run. An operation that is named without a range is brought into view. */
  reveal({ op, range, firstRow }: View): void {
    if (typeof range === 'object') return this.show(range.from, range.to);
    const { selected } = this;
    if (op === undefined || selected === undefined || range !== undefined || firstRow !== undefined) return;
    if (this.#isWhole(this.#window)) {
      const { from, to } = windowAround(this.operations, [selected]);
      const margin = Math.max(to - from, this.runDuration / 2_000);
      this.show(from - margin, to + margin);
    }
    this.select(selected);
  }

  get #window(): Window {
    const { range = this.#firstWindow } = this.page.view;
    return range === 'all' ? this.#wholeRun : range;
  }

  #isWhole({ from, to }: Window): boolean {
    return from <= 0 && to >= this.runDuration;
  }

  /** The selection and the range are stored together, because the default of each depends on the other. */
  #store(selected: number | undefined, window: Window | undefined): void {
    const range = this.#isWhole(window ?? this.#firstWindow) ? 'all' : window;
    if (selected !== undefined) return this.page.update({ op: this.operations.number(selected), range });
    const isDefault = range === 'all' && this.violations.length === 0;
    this.page.update({
      op: range === undefined ? noOperation : undefined,
      range: isDefault ? undefined : range,
    });
  }

  #firstRowFor(op: number | undefined): number {
    const row = op === undefined ? 0 : (this.rows.row[op] as number);
    return row - (row % maxRows);
  }

  #setFirstRow(firstRow: number): void {
    this.page.update({ firstRow: firstRow === this.#firstRowFor(this.selected) ? undefined : firstRow });
  }
}
