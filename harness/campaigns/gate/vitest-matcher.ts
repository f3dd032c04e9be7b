// The entry `faultline/vitest`: adds `expect(await run(config)).toBeLinearizable()` to Vitest.

import { expect } from 'vitest';
import { type Checked, verdictOf } from './assert-linearizable.ts';

declare module 'vitest' {
  // oxlint-disable-next-line typescript/no-explicit-any -- the declaration has to agree with Vitest's
  interface Matchers<T = any> {
    /** Passes on a valid verdict, and with `.not` on a violation. An unknown verdict fails both ways. */
    toBeLinearizable(): T;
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
