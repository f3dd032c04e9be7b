// Many short lists of integers, linked in typed arrays.

import { withCapacity } from '../transaction-table.ts';

/** To visit a list, newest first: `for (let at = first[list]; at >= 0; at = next[at]) item[at]`. */
export class IntegerLists {
  readonly first: Int32Array;
  next: Int32Array;
  item: Int32Array;
  /** The number of items in all lists. */
  count = 0;

  constructor(lists: number, expectedItems = lists) {
    this.first = new Int32Array(lists).fill(-1);
    this.next = new Int32Array(expectedItems);
    this.item = new Int32Array(expectedItems);
  }

  add(list: number, item: number): void {
    const at = this.count++;
    if (at === this.item.length) {
      this.next = withCapacity(this.next, at + 1);
      this.item = withCapacity(this.item, at + 1);
    }
    this.item[at] = item;
    this.next[at] = this.first[list]!;
    this.first[list] = at;
  }
}
