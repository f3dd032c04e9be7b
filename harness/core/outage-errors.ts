// Decides whether an error says only that a service could not be reached in time. Calls, properties and exits all ask here.

import { causes } from './error-text.ts';

/** Codes and class names, which are case-sensitive. */
const names = [
  // The operating system
  /\bE(?:CONN(?:REFUSED|RESET|ABORTED)|PIPE|TIMEDOUT|NOTCONN|(?:HOST|NET)(?:UNREACH|DOWN)|NETRESET|NOTFOUND|AI_AGAIN|AI_FAIL)\b/,
  // fetch and axios
  /\bUND_ERR_(?:SOCKET|CLOSED|DESTROYED|ABORTED|\w+_TIMEOUT)\b|\bERR_(?:NETWORK|CANCELED|BAD_RESPONSE|STREAM_PREMATURE_CLOSE|SOCKET_CLOSED\w*)\b|\b(?:Abort|Canceled)Error\b/,
  // postgres.js and mysql2
  /\bCONNECT(?:ION)?_(?:CLOSED|ENDED|DESTROYED|TIMEOUT)\b|\bPROTOCOL_(?:CONNECTION_LOST|SEQUENCE_TIMEOUT|ENQUEUE_AFTER_\w+)\b|\bER_(?:SERVER_SHUTDOWN|CONNECTION_KILLED)\b/,
  // PostgreSQL's connection exceptions and shutdowns
  /\bcode: '?(?:0800[0-7]|57P0[1-3])\b/,
  // Redis
  /\b(?:MaxRetriesPerRequest|SocketClosedUnexpectedly|ClientClosed|ClientOffline|ReconnectStrategy|ClusterAllFailed|BusyLoading)Error\b|\b(?:LOADING|CLUSTERDOWN|MASTERDOWN|TRYAGAIN) /,
  // MongoDB
  /\bMongo(?:ose)?(?:Network\w*|ServerSelection|PoolCleared|TopologyClosed|NotConnected|ServerClosed)Error\b|\b(?:PoolCleared\w*Error|InterruptedAtShutdown|ShutdownInProgress|AutoReconnect)\b/,
  // httpx, aiohttp, pika, Kafka and connection pools
  /\b(?:(?:Read|Write|Connect|Pool)Timeout|(?:httpx|httpcore)\.(?:Read|Write)Error|ServerDisconnectedError|StreamLostError|NoBrokersAvailable)\b/,
  // Go
  /^panic: EOF(?:;|$)|\bdriver: bad connection\b/m,
  // gRPC and AMQP
  /\b(?:UNAVAILABLE|DEADLINE_EXCEEDED|CONNECTION[-_]FORCED)\b|\b1 CANCELLED: |\bcode = (?:Unavailable|DeadlineExceeded)\b/,
  // Exceptions of JavaScript, Python, Java and .NET
  /\b\w*(?:Timeout|Connection(?:Refused|Reset|Aborted|Closed|Loss|Lost)?|Connect|BrokenPipe|Socket|UnknownHost|NoRouteToHost|Communications|ClosedChannel)(?:Error|Exception)\b|\b(?:gaierror|RemoteDisconnected|IncompleteRead\w*|ConnectionRefused|ConnectionReset|BrokenPipe)\b/,
];

const phrases = [
  /\btimed[ -]?out\b|\btime-?out(?: of \d+| (?:\d+ ?ms )?(?:exceeded|expired|reached|error)|$)|\b(?:i\/o|connect(?:ion)?|read|request|socket|query|inactivity|heartbeat|gateway) time-?out\b|\bdeadline exceeded\b|\boperation was aborted\b/im,
  /\bgetaddrinfo\b|\bname resolution\b|\bname or service not known\b|\bno such host\b|\b(?:could not|cannot|failed to) (?:translate|resolve|lookup) (?:host|address)/i,
  /\b(?:connection|socket|channel|client|stream)(?: to [\w.:-]+)?(?: (?:was|is|has been))?(?: unexpectedly)? (?:refused|reset|closed|lost|terminated|aborted|ended|dropped|failed)\b/i,
  /\b(?:lost|closed|terminating)(?: the)? connection\b|\b(?:cannot|can't|could not|couldn't|unable to|failed to) (?:connect|reach)\b|\bconnection error\b|\bnot connected\b|\bno connection established\b/i,
  /\bserver disconnected\b|\bconnection already closed\b|\bEOF detected\b/i,
  /\bsocket hang up\b|\bbroken pipe\b|\bother side closed\b|\bunexpected (?:close|EOF)\b|\bpremature close\b|\bno route to host\b|\b(?:host|network) is unreachable\b/i,
  /\bfetch failed\b|\bTypeError: terminated\b|\bserver has gone away\b|\bconnection is in closed state\b|\bstream isn't writeable\b|\bdatabase system is (?:starting up|shutting down|in recovery|not yet accepting)/i,
  // Assertion libraries and HTTP replies often keep only an error's message.
  /\bmax retries per request\b|\binterrupted at shutdown\b|\bstream has been aborted\b|\bconnection (?:\d+|<monitor>) to \S+ closed\b|^\W*(?:Error: )?(?:terminated|aborted|canceled)\W*$/im,
  /\b(?:HTTP(?:\/[\d.]+)?(?: error| status)?|status(?:[ _]?code)?|responded with):? 5\d\d\b|\b5\d\d(?::| \\?"?)? ?(?:internal )?server error\b|\b(?:bad gateway|service (?:temporarily )?unavailable)\b/i,
];

/** `text` has an error's name and message, and may have its code and causes, but no stack frames. */
export function isOutageText(text: string): boolean {
  return [...names, ...phrases].some((pattern) => pattern.test(text));
}

/** Looks at the error and all of its causes. */
export function isOutageError(error: unknown): boolean {
  if (typeof error === 'string') return isOutageText(error);
  return causes(error).some((each) => {
    const { name, message, code, codeName, status, statusCode, response } = each as Readonly<
      Record<string, unknown>
    >;
    const httpStatus = status ?? statusCode ?? Object(response).status ?? Object(response).statusCode;
    const className = each.constructor?.name;
    return isOutageText(
      `${className} ${String(name)}: ${String(message)}\ncode: ${String(code)} ${String(codeName)}\nstatus: ${String(httpStatus)}`,
    );
  });
}
