/**
 * An error that the operating system reports for a connection or an address. The text contains
 * its code: "ECONNRESET", "connect ECONNREFUSED n1:1000". It has no stack trace, because such
 * errors are frequent and their origin in the simulator does not matter.
 */
export function connectionError(systemError: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = new Error(systemError);
  Error.stackTraceLimit = stackTraceLimit;
  const code = /\bE[A-Z]+\b/.exec(systemError)?.[0];
  return code === undefined ? error : Object.assign(error, { code, syscall: systemError.split(' ', 1)[0] });
}
