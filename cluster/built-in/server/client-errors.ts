// Every error that a client can see, with its message and whether it is definite: the request had no effect and never
// will. Codes that are not listed are not definite.

const definiteError = (status: number, sentence: string) => ({ sentence, definite: true, status });
const indefiniteError = (status: number, sentence: string) => ({ sentence, definite: false, status });

/** Servers send only the errors that have an HTTP status. */
export const errorKinds = {
  'bad-request': definiteError(400, 'the request is invalid'),
  'not-found': definiteError(404, 'no such path'),
  'method-not-allowed': definiteError(405, 'the method is not allowed for this path'),
  'too-large': definiteError(413, 'the key or the value is too large'),
  overloaded: definiteError(503, 'too many requests are pending on this node'),
  'unknown-session': definiteError(
    410,
    'the session does not exist, was closed or has expired; nothing was executed',
  ),
  'forgotten-sequence': definiteError(
    409,
    'the sequence number is older than the session remembers; nothing was executed now',
  ),
  'reused-sequence': definiteError(
    409,
    'the session has used this sequence number for another command; nothing was executed now',
  ),
  'result-not-kept': definiteError(
    409,
    'the command was executed before, and its result was too large to be kept; nothing was executed now',
  ),
  'list-full': definiteError(413, 'the list would be too long; nothing was appended'),
  impossible: definiteError(409, 'an operation of the transaction is impossible; nothing was changed'),
  transferring: definiteError(503, 'the leader is transferring its leadership'),
  'change-pending': definiteError(409, 'an earlier membership change is not committed yet'),
  'too-early': definiteError(503, 'the leader has only just been elected'),
  'unknown-node': definiteError(404, 'there is no such node, or it does not vote'),
  'joined-anew': definiteError(409, 'the node has since been removed and added again; nothing was changed'),
  'not-caught-up': definiteError(409, 'a new voter must be a learner that has caught up'),
  'bad-membership': definiteError(400, 'the membership would have no voters, or a duplicate node'),
  'transfer-failed': indefiniteError(503, 'the other node did not become leader in time'),
  starting: definiteError(503, 'this node is reading its log'),
  'shutting-down': definiteError(503, 'this node is shutting down and did not start the request'),
  'no-leader': definiteError(503, 'this node does not know the leader'),
  'not-leader': definiteError(503, 'the presumed leader is not the leader; nothing was logged'),
  'not-forwarded': definiteError(503, 'the leader cannot be reached; nothing was sent'),
  'shard-moving': definiteError(503, 'the key is moving to another group'),
  abandoned: indefiniteError(503, 'the leader was replaced; the next one may still commit the entry'),
  'forward-lost': indefiniteError(
    503,
    'the leader changed after the request had been forwarded to the old one',
  ),
  stopped: indefiniteError(503, 'this node was shut down before the request was finished'),
  timeout: indefiniteError(504, 'no result in time; the request may still be executed'),
  'cas-mismatch': { sentence: 'the register did not hold the expected value', definite: true },
  'no-list': { sentence: 'the register does not hold a list', definite: true },
  'no-integer': {
    sentence: 'the register does not hold an integer, or the sum would be too large',
    definite: true,
  },
  'connection-refused': { sentence: 'no connection; nothing was sent', definite: true },
  'connection-lost': { sentence: 'the connection ended after the request had been sent', definite: false },
  'gave-up': { sentence: 'the client stopped waiting', definite: false },
  unintelligible: { sentence: 'the reply is invalid', definite: false },
};

export type ErrorCode = keyof typeof errorKinds;

/** Codes that a server can return. */
export type ServerErrorCode = {
  [Code in ErrorCode]: (typeof errorKinds)[Code] extends { readonly status: number } ? Code : never;
}[ErrorCode];

/** False for unknown codes, so that a new code can never become a false `fail`. */
export function isDefinite(code: string): boolean {
  return Object.hasOwn(errorKinds, code) && errorKinds[code as ErrorCode].definite;
}
