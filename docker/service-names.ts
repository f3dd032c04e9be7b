// Tells the helpers of a Compose project which services have stopped, so that their names do not resolve.

import { errorText } from '../harness/core/error-text.ts';
import type { Helper } from './links/helper-container.ts';

export class ServiceNames {
  readonly #helpers: readonly Helper[];
  readonly #hidden = new Set<Helper>();

  private constructor(helpers: readonly Helper[]) {
    this.#helpers = helpers;
  }

  static async up(helpers: readonly Helper[], warn: (text: string) => void): Promise<ServiceNames> {
    await Promise.all(helpers.map(({ connection }) => connection.ask({ kind: 'filter-names' }))).catch(
      (error: unknown) => warn(`the names of stopped services will keep resolving: ${errorText(error)}`),
    );
    return new ServiceNames(helpers);
  }

  /** Never throws: a helper that is gone ends the run. */
  async set(helper: Helper, isListed: boolean): Promise<void> {
    if (isListed !== this.#hidden.has(helper)) return;
    if (isListed) this.#hidden.delete(helper);
    else this.#hidden.add(helper);
    const addresses = [...this.#hidden].flatMap((hidden) => Object.values(hidden.addresses));
    await Promise.allSettled(
      this.#helpers.map(({ connection }) => connection.ask({ kind: 'hide-addresses', addresses })),
    );
  }
}
