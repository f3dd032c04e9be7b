// The entry `faultline/vitest`: adds `expect(await run(config)).toBeLinearizable()` to Vitest.

import { expect } from 'vitest';
import { type Judged, verdictOf } from './assert-linearizable.ts';

declare module 'vitest' {
  // oxlint-disable-next-line typescript/no-explicit-any -- the declaration has to agree with that of Vitest
  interface Matchers<T = any> {
    /** Passes on a valid verdict, and with `.not` on a violation. An unknown verdict fails both ways. */
    toBeLinearizable(): T;
  }
}

expect.extend({
  toBeLinearizable(judged: Judged) {
    const { validity, message } = verdictOf(judged);
    // Vitest inverts `pass` for `.not`.
    if (this.isNot)
      return { pass: validity !== 'invalid', message: () => `expected a violation, but got ${message}` };
    return { pass: validity === 'valid', message: () => message };
  },
});
