// An adapter may have had a switch of its own, such as `raft: true`, before that name was a field. This observes whether its code reads one.

import type { OwnSwitch } from '../../../harness/core/system.ts';
import { storeFields } from '../../adapter/field-names.ts';
import type { StoreWithRoles } from '../../adapter/roles/role-fields.ts';
import { isFrozenLiteral, readsUnobservably } from './own-members.ts';
import { declaredRoles } from './own-roles.ts';

const switches = ['raft', 'strictCas', 'availableWithMajority'] as const;
type Switch = (typeof switches)[number];

/** A spread reads this member too, which tells it from code that asks for a switch. `toJSON` does the same for `JSON.stringify`. */
const copyMarker = Symbol('faultline.copy');
const watches = new WeakMap<object, SwitchWatch>();

export class SwitchWatch {
  /** What the adapter's functions must get as `this`. */
  readonly adapter: StoreWithRoles;
  readonly #watched = new Set<Switch>();
  /** Kept for later runs, since the adapter may cache what it has read. */
  readonly #own = new Set<Switch>();
  readonly #listeners = new Set<(name: Switch) => void>();
  /** The reads of the code that is running now. */
  readonly #reads: (Switch | 'copy')[] = [];
  #isPaused = false;

  /** Turns the switches that are on into getters, in place, so that reads through any variable are seen. */
  static of(written: StoreWithRoles, source = ''): SwitchWatch {
    const watch = watches.get(written) ?? new SwitchWatch(written, source);
    watches.set(written, watch);
    if (Object.isExtensible(watch.adapter)) watch.#install();
    return watch;
  }

  private constructor(written: StoreWithRoles, source: string) {
    const raised = switches.filter((name) => written[name] === true);
    this.adapter = raised.length > 0 ? thawed(written) : written;
    for (const name of raised) if (readsUnobservably(written, source, name)) this.#own.add(name);
  }

  get hasSwitches(): boolean {
    return this.#watched.size + this.#own.size > 0;
  }

  /** For Faultline's own reads, which may happen while another run of the adapter is listening. */
  unobserved<Result>(work: () => Result): Result {
    this.#isPaused = true;
    try {
      return work();
    } finally {
      this.#isPaused = false;
    }
  }

  /** Reads count only while a run listens. `recognized` is the adapter without its ignored fields. */
  listen(recognized: StoreWithRoles, onOwn: (found: OwnSwitch) => void): Disposable {
    const roles = new Map(declaredRoles(recognized));
    // A role has never been allowed members of its own.
    const fieldOf: OwnSwitch['fieldOf'] = (role, field) =>
      roles.get(role)?.[field] ??
      (this.#own.has(field) ? undefined : this.unobserved(() => recognized[field]));
    const listener = (name: Switch): void => onOwn({ name, fieldOf });
    this.#listeners.add(listener);
    for (const name of this.#own) listener(name);
    // A field may be a getter that reads a switch, and that only the plan has called.
    for (const field of storeFields)
      if (!switches.some((name) => name === field)) Reflect.get(this.adapter, field);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
  }

  #install(): void {
    const { adapter } = this;
    for (const name of switches) {
      if (this.#watched.has(name) || adapter[name] !== true) continue;
      if (interceptReads(adapter, name, () => this.#count(name))) this.#watched.add(name);
    }
    if (!this.hasSwitches) return;
    const onCopy = (copied: object): void => {
      if (copied === adapter) this.#count('copy');
    };
    if (Reflect.getOwnPropertyDescriptor(adapter, copyMarker)?.get !== undefined) return;
    Reflect.set(adapter, copyMarker, undefined);
    interceptReads(adapter, copyMarker, onCopy);
    if (!('toJSON' in adapter)) interceptReads(adapter, 'toJSON', onCopy);
  }

  #count(read: Switch | 'copy'): void {
    if (this.#isPaused || this.#listeners.size === 0) return;
    if (this.#reads.length === 0) queueMicrotask(() => this.#settle());
    this.#reads.push(read);
  }

  /** Each copy accounts for one read of every switch. */
  #settle(): void {
    const reads = this.#reads.splice(0);
    const countOf = (read: string): number => reads.filter((each) => each === read).length;
    for (const name of this.#watched) {
      if (this.#own.has(name) || countOf(name) <= countOf('copy')) continue;
      this.#own.add(name);
      for (const listener of this.#listeners) listener(name);
    }
  }
}

/** A frozen adapter takes no getters, so a copy stands in for it. */
function thawed(adapter: StoreWithRoles): StoreWithRoles {
  if (!isFrozenLiteral(adapter)) return adapter;
  const copy = {};
  for (const name of Reflect.ownKeys(adapter))
    Object.defineProperty(copy, name, {
      ...Reflect.getOwnPropertyDescriptor(adapter, name),
      configurable: true,
    });
  return copy as StoreWithRoles;
}

/** The member otherwise behaves as before. Returns false if it cannot be redefined. */
function interceptReads(owner: object, name: PropertyKey, onRead: (receiver: object) => void): boolean {
  const descriptor = Reflect.getOwnPropertyDescriptor(owner, name);
  const holder = Object.create(
    Reflect.getPrototypeOf(owner),
    descriptor ? { [name]: descriptor } : {},
  ) as object;
  return Reflect.defineProperty(owner, name, {
    configurable: true,
    get(this: object): unknown {
      onRead(this);
      return Reflect.get(holder, name, this);
    },
    set(this: object, value: unknown) {
      // This fails for a plain value of the owner itself, which the holder now keeps.
      if (!Reflect.set(holder, name, value, this)) Reflect.set(holder, name, value);
    },
  });
}
