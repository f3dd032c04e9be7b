export const heartbeatMs = 100;
export const minElectionMs = 500;
export const maxElectionMs = 1000;
// Well below the election timeout, to allow for clock drift.
export const leaseMs = 300;
export const rpcTimeoutMs = 1000;
export const transferTimeoutMs = 1000;
export const catchUpTimeoutMs = 4000;
export const retryTimeoutMs = 4000;

export const now = () => performance.now();
