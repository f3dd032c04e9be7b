// The entry `faultline/vitest`: adds `expect(await run(config)).toBeLinearizable()` to Vitest.

import { expect } from 'vitest';
import { type Checked, verdictOf } from './assert-linearizable.ts';

// Vitest's own `Matchers` has other type parameters in each major version, and a declaration must repeat them exactly. Its
// assertions also have the members of Chai's, which has none.
declare global {
  namespace Chai {
    interface Assertion {
      /** Passes on a valid verdict, and with `.not` on a violation. An unknown verdict fails both ways. */
      toBeLinearizable(): void;
    }
  }
}

expect.extend({
  toBeLinearizable(checked: Checked) {
    const { validity, message } = verdictOf(checked);
    // Vitest inverts `pass` for `.not`.
    if (this.isNot)
      return { pass: validity !== 'invalid', message: () => `expected a violation, but got ${message}` };
    return { pass: validity === 'valid', message: () => message };
  },
});
