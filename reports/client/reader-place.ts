// The reader's place in a page: the section last used, and the collapsible parts that are open.

import type { Place } from './address.ts';

interface Part {
  readonly element: HTMLDetailsElement;
  /** `logs` for a collapsible section, and `logs.1` for the first part within a section. */
  readonly name: string;
  readonly wasOpen: boolean;
}

export class ReaderPlace {
  readonly #parts = collapsibleParts();
  #at: string | undefined;

  constructor() {
    const track = ({ target }: Event): void => {
      const section = target instanceof Element ? target.closest('section[id]') : null;
      if (section !== null && target !== this.#target) this.#at = section.id;
    };
    document.addEventListener('pointerdown', track);
    document.addEventListener('focusin', track);
  }

  read(): Place {
    const changed = this.#parts.filter((part) => part.element.open !== this.#isOpenByDefault(part));
    return {
      at: this.#at,
      open: changed.filter(({ element }) => element.open).map(({ name }) => name),
      closed: changed.filter(({ element }) => !element.open).map(({ name }) => name),
    };
  }

  restore({ at, open = [], closed = [] }: Place): void {
    // A redraw passes the focus on, which would count as a move back to the place that the reader has left.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    this.#at = at;
    for (const part of this.#parts)
      part.element.open = this.#isOpenByDefault(part)
        ? !closed.includes(part.name)
        : open.includes(part.name);
  }

  /** Opens the element with this ID, and leaves all other parts as they are. */
  moveTo(id: string | undefined): void {
    this.#at = id;
    for (const part of this.#parts) if (this.#holdsTarget(part)) part.element.open = true;
  }

  /** Scrolls to the place and moves the focus there, so that the keyboard continues from it. */
  show(behavior: ScrollBehavior): void {
    const target = this.#target;
    if (target === null) return;
    const pictures = [...target.querySelectorAll<HTMLElement>('[role=application]')];
    const focused = pictures.find((picture) => picture.offsetParent !== null) ?? target;
    if (focused.tabIndex < 0) focused.tabIndex = -1;
    focused.focus({ preventScroll: true });
    target.scrollIntoView({ behavior });
  }

  get #target(): HTMLElement | null {
    return this.#at === undefined ? null : document.getElementById(this.#at);
  }

  #holdsTarget({ element, name }: Part): boolean {
    return name === this.#at || element.contains(this.#target);
  }

  #isOpenByDefault(part: Part): boolean {
    return part.wasOpen || this.#holdsTarget(part);
  }
}

function collapsibleParts(): Part[] {
  const counts = new Map<string, number>();
  return [...document.querySelectorAll('details')].map((element) => {
    const section = element.closest('section[id]')?.id ?? 'top';
    if (element.classList.contains('part')) return { element, name: section, wasOpen: element.open };
    const number = (counts.get(section) ?? 0) + 1;
    counts.set(section, number);
    return { element, name: `${section}.${number}`, wasOpen: element.open };
  });
}
