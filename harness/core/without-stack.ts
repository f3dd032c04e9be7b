/**
 * Creates an error without a stack trace. Faults make these errors frequent, and capturing the stack would cost more than
 * the rest of the failed call.
 */
export function withoutStack<E extends Error>(create: () => E): E {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return create();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
