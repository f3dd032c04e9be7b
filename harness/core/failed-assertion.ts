/** Whether `node:assert`, Chai, or the `expect` of Vitest or Jest threw this error. */
export function isFailedAssertion(error: unknown): boolean {
  const thrown = Object(error) as Error & { readonly code?: unknown };
  return (
    thrown.code === 'ERR_ASSERTION' ||
    thrown.name === 'AssertionError' ||
    'matcherResult' in thrown ||
    thrown.constructor?.name === 'JestAssertionError'
  );
}

/** The error code of a call to a store whose adapter function failed an assertion. */
export const failedAssertionCode = 'client-assertion';
