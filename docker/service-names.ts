// Tells the helpers of a Compose project which names must not resolve: those of stopped services, and those of other networks.

import { errorText } from '../harness/core/error-text.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import type { NodeContainer } from '../harness/core/images/node-container.ts';
import type { Helper } from './links/helper-container.ts';

export class ServiceNames {
  readonly #helpers: readonly Helper[];
  readonly #hidden = new Set<Helper>();

  private constructor(helpers: readonly Helper[]) {
    this.#helpers = helpers;
  }

  /** Both arguments are by node. Throws EnvironmentError if a name would lead to the wrong service. */
  static async up(
    helpers: ReadonlyMap<string, Helper>,
    containers: Readonly<Record<string, NodeContainer>>,
    warn: (text: string) => void,
  ): Promise<ServiceNames> {
    const services = [...helpers].filter(([node]) => containers[node]?.isService);
    const filtering = services.map(([node, { connection }]) => {
      const hidden = Object.entries(containers[node]?.hiddenNames ?? {}).map(([other, names]) => ({
        names,
        addresses: Object.values(helpers.get(other)?.addresses ?? {}),
      }));
      return connection.ask({ kind: 'filter-names', hidden });
    });
    await Promise.all(filtering).catch((error: unknown) => {
      if (services.some(([node]) => Object.keys(containers[node]?.hiddenNames ?? {}).length > 0))
        throw new EnvironmentError(
          `cannot resolve names for each service (${errorText(error)}); start the project yourself and use --env compose`,
        );
      warn(`the names of stopped services will keep resolving: ${errorText(error)}`);
    });
    return new ServiceNames(services.map(([, helper]) => helper));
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
