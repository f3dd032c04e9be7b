// Reports the processes that exited although no fault ended them.

import { type Checker, distinctViolations } from '../../../checkers/checker.ts';
import type { UnexpectedExit } from '../../core/environment.ts';
import { crashSite, describeCrash, formerCrashNames } from '../../core/process/crash-site.ts';
import { withPowerDamage } from './power-damage.ts';

/** A crash is a violation, named after its crash site. */
export function crashChecker(exits: readonly UnexpectedExit[], nodes: readonly string[]): Checker {
  return {
    name: 'crashes',
    async check(history) {
      const violations = distinctViolations(
        exits.map((exit) => ({
          name: crashSite(exit, nodes),
          ...formerCrashNames(exit, nodes),
          sentence: withPowerDamage(
            `${exit.node} ${describeCrash(exit)}`,
            history,
            exit.node,
            exit.time ?? -Infinity,
          ),
        })),
      );
      const [first] = violations;
      if (first === undefined) return { validity: 'valid', summary: 'no unexpected crashes' };
      return {
        validity: 'invalid',
        summary: `${first.sentence}${exits.length > 1 ? ` (${exits.length} crashes in total)` : ''}`,
        violations,
        details: exits.map((exit) => ({ ...exit, site: crashSite(exit, nodes) })),
      };
    },
  };
}
