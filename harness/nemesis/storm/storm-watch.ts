// Listens to all moments of a storm's nodes, and offers them to the storm.

import type { NodeName } from '../../core/environment.ts';
import { momentKinds } from '../../core/moment-watch.ts';
import type { FaultStage } from '../nemesis.ts';
import type { Moment } from '../triggers/moment.ts';
import type { Triggers } from '../triggers/triggers.ts';
import { type Sighting, Situations } from './situations.ts';

export type SeenMoment = Moment & Sighting;

export class StormWatch implements Disposable {
  readonly situations = new Situations();
  readonly #listening: Disposable;
  #offer: ((moment: SeenMoment) => void) | undefined;

  constructor(triggers: Triggers, stage: FaultStage, nodes: readonly NodeName[]) {
    const onMoment = (moment: Moment): void => {
      if (!nodes.includes(moment.node) || !nodes.includes(moment.to ?? moment.node)) return;
      const sighting = this.situations.see(moment);
      this.#offer?.({ ...moment, ...sighting });
    };
    this.#listening = triggers.listen({ nodes, kinds: momentKinds, onMoment });
    stage.signal.addEventListener('abort', () => this[Symbol.dispose]());
  }

  /** Resolves at the first moment that is wanted, or to undefined at the end. */
  async next(
    isWanted: (moment: SeenMoment) => boolean,
    end: Promise<unknown>,
  ): Promise<SeenMoment | undefined> {
    const found = Promise.withResolvers<SeenMoment | undefined>();
    this.#offer = (moment) => isWanted(moment) && found.resolve(moment);
    void end.then(() => found.resolve(undefined));
    return found.promise.finally(() => (this.#offer = undefined));
  }

  [Symbol.dispose](): void {
    this.#listening[Symbol.dispose]();
  }
}
