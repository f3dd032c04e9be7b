// All random choices of the virtual network and disks. A choice is named by a place ("n1→n2/delay") and a number there (the
// message's), which do not depend on other events. A run can therefore be saved as a list of its choices and replayed from it.
// Removing a choice from the list does not change the others.

import { Stream } from '../../../../harness/core/random.ts';

export interface Decision {
  readonly place: string;
  readonly n: number;
  /** `true`: the unusual outcome was chosen. A number: the chosen amount. */
  readonly value: true | number;
}

/** The random choices of one place. Each number is requested only once. */
export interface Decider {
  /** Whether choice `n` has the unusual outcome, which has this probability. Default: false. */
  happens(n: number, probability: number): boolean;
  /** The amount of choice `n`, which `shape` computes from a number in [0, 1). Default: the amount for 0.5. */
  amount(n: number, shape: (draw: number) => number): number;
}

export interface Decisions {
  at(place: string): Decider;
}

/** The choices of one machine or link, by purpose. */
export function decidersOf(decisions: Decisions, name: string): (what: string) => Decider {
  const known = new Map<string, Decider>();
  return (what) => {
    const decider = known.get(what) ?? decisions.at(`${name}/${what}`);
    known.set(what, decider);
    return decider;
  };
}

/** Choices derived from the seed. They depend only on place and number, not on the order of the requests. */
export function seededDecisions(stream: Stream): Decisions {
  return {
    at(place) {
      const placeStream = stream.fork(place);
      return {
        happens: (n, probability) => probability > 0 && placeStream.draw(n) < probability,
        amount: (n, shape) => shape(placeStream.draw(n)),
      };
    },
  };
}

/** Place of the random numbers that a process itself draws, see `World`. */
export function processPlace(name: string, start: number): string {
  return `${name}/random/${start}`;
}

const processPlacePattern = /\/random\/\d+$/;

/**
 * Choices from a list. All other choices have their default. Random numbers of processes have no default, because
 * processes that draw the same numbers would start elections at the same time forever. They are derived from the place.
 */
export function listedDecisions(list: Iterable<Decision>): Decisions {
  const places = new Map<string, Map<number, true | number>>();
  for (const { place, n, value } of list) {
    const listed = places.get(place) ?? new Map<number, true | number>();
    listed.set(n, value);
    places.set(place, listed);
  }
  return {
    at(place) {
      const listed = places.get(place);
      const placeStream = processPlacePattern.test(place) ? Stream.of(0).fork(place) : undefined;
      return {
        happens: (n) => listed?.get(n) === true,
        amount(n, shape) {
          const value = listed?.get(n);
          return typeof value === 'number' ? value : shape(placeStream?.draw(n) ?? 0.5);
        },
      };
    },
  };
}
