// What the wording of an error means, in runs and in history files. The table covers common clients, and does not grow with each
// new wording: an adapter lists its own errors, and `--assume` accepts any error of a file.

export type WordingMeaning =
  /** The condition of a write was false. */
  | 'rejected'
  /** The key does not exist. */
  | 'absent'
  /** A queue or a stack had no element. */
  | 'empty'
  /** Other words that may mean that nothing is there. */
  | 'nothing'
  /** An outage: no answer arrived, so the call may have taken effect. */
  | 'unanswered'
  /** An outage: the call did not reach the service, or was dropped there. */
  | 'unserved'
  /** Words that suggest a lost answer, but that a bug's message may have too. They raise a question, and excuse nothing. */
  | 'maybe-unanswered'
  /** The service answered that it would not take up the call. That is no outage, and says nothing about its data. */
  | 'declined';

/**
 * What a pattern is matched against.
 * - `text`: the error as it is.
 * - `words`: each part between colons, as lowercase words. `ReadTimeout` and `read_timeout` are `read timeout`.
 * - `code`: the whole of such a part, in lowercase, with letters and digits only. `Exception` or `Error` may follow.
 */
export type WordingForm = 'text' | 'words' | 'code';

export type Wording = readonly [meaning: WordingMeaning, example: string, form: WordingForm, pattern: RegExp];

export const timeoutWords = /timed? ?out|deadline ?exceeded/;

/** An error has the meaning of its first matching row. */
// biome-ignore format: one row on each line
export const wordings: readonly Wording[] = [
  // Answers about the data
  ['rejected', '412 Precondition Failed', 'code', /(http)?412(preconditionfailed)?/],
  ['rejected', 'ConditionalCheckFailedException', 'code', /(precondition|cas|compare|conditional(check|request))failed|conditionnotmet/],
  ['rejected', 'version conflict', 'code', /(cas|version|revision|etag)(mismatch|conflict)/],
  ['rejected', 'nats: wrong last sequence: 7', 'code', /(bad|wrong)(version|revision|lastsequence)/],
  ['rejected', 'BlobAlreadyExists', 'code', /(node|key|blob|object)(already)?exists|alreadyexists/],
  ['absent', 'HTTP 404', 'code', /(http)?404(notfound)?/],
  ['absent', 'NoSuchKey', 'code', /(key|blob|object)?notfound|nosuchkey|errnokey|nonode|keydoesnotexist/],
  ['empty', 'queue is empty', 'code', /(err)?((queue|stack)(is)?empty|empty(queue|stack)?|nosuchelement)/],

  // Timeouts, other than those of connecting
  ['unanswered', 'request timed out', 'text', /(?<!connect[ _-]?)\btimed[ -]?out\b|\bdeadline exceeded\b|\boperation was aborted\b/i],
  ['unanswered', 'timeout of 500ms exceeded', 'text', /(?<!connect[ _-]?)\btime-?out(?: of \d+| (?:\d+ ?ms )?(?:exceeded|expired|reached|error)|$)/im],
  ['unanswered', 'i/o timeout', 'text', /\b(?:i\/o|connection|read|request|socket|query|inactivity|heartbeat|gateway) time-?out\b/i],
  ['unanswered', 'UND_ERR_HEADERS_TIMEOUT', 'text', /\b(?:ETIMEDOUT|UND_ERR_(?!CONNECT_)\w+_TIMEOUT|(?:CONNECTION|PROTOCOL_SEQUENCE)_TIMEOUT)\b/],
  ['unanswered', 'SocketTimeoutException', 'text', /\b\w*(?<!Connect)Timeout(?:Error|Exception)\b|\b(?:Read|Write|Pool)Timeout\b/],
  ['unanswered', 'code = DeadlineExceeded', 'text', /\bDEADLINE_EXCEEDED\b|\bcode = DeadlineExceeded\b/],

  // Connections that ended, and calls that were canceled
  ['unanswered', 'read ECONNRESET', 'text', /\bE(?:CONN(?:RESET|ABORTED)|PIPE|NETRESET)\b/],
  ['unanswered', 'connection was closed', 'text', /\b(?:connection|socket|channel|client|stream)(?: to [\w.:-]+)?(?: (?:was|is|has been))?(?: unexpectedly)? (?:reset|closed|lost|terminated|aborted|ended|dropped)\b/i],
  ['unanswered', 'lost the connection', 'text', /\b(?:lost|closed|terminating)(?: the)? connection\b|\bconnection (?:already|(?:\d+|<monitor>) to \S+) closed\b/i],
  ['unanswered', 'connection was forcibly closed', 'text', /\bconnection was forcibly closed\b|\breset by peer\b|\btransport is closing\b|\bempty reply from server\b/i],
  ['unanswered', 'socket hang up', 'text', /\b(?:socket hang up|broken pipe|other side closed|premature close|stream has been aborted)\b/i],
  ['unanswered', 'server has gone away', 'text', /\bserver (?:disconnected|has gone away)\b|\binterrupted at shutdown\b/i],
  ['unanswered', 'unexpected EOF', 'text', /\bunexpected (?:close|EOF)\b|\bEOF detected\b/i],
  ['unanswered', 'panic: EOF', 'text', /^panic: EOF(?:;|$)|\bdriver: bad connection\b/m],
  ['unanswered', 'TypeError: terminated', 'text', /\bTypeError: terminated\b|^\W*(?:Error: )?(?:terminated|canceled)\W*$/im],
  ['unanswered', 'AbortError', 'text', /\b(?:Abort|Canceled)Error\b|\b1 CANCELLED: /],
  ['unanswered', 'UND_ERR_SOCKET', 'text', /\bUND_ERR_(?:SOCKET|CLOSED|DESTROYED|ABORTED)\b|\bERR_(?:CANCELED|STREAM_PREMATURE_CLOSE|SOCKET_CLOSED\w*)\b/],
  ['unanswered', 'PROTOCOL_CONNECTION_LOST', 'text', /\bCONNECT(?:ION)?_(?:CLOSED|ENDED|DESTROYED)\b|\bCONNECTION[-_]FORCED\b|\bPROTOCOL_CONNECTION_LOST\b|\bER_(?:SERVER_SHUTDOWN|CONNECTION_KILLED)\b/],
  ['unanswered', 'ConnectionLossException', 'text', /\b\w*(?:Connection(?:Reset|Aborted|Closed|Loss|Lost)|BrokenPipe|ClosedChannel)(?:Error|Exception)\b/],
  ['unanswered', 'RemoteDisconnected', 'text', /\b(?:RemoteDisconnected|IncompleteRead\w*|ConnectionReset|BrokenPipe|InterruptedAtShutdown)\b/],
  ['unanswered', 'SocketClosedUnexpectedlyError', 'text', /\b(?:SocketClosedUnexpectedly|ServerDisconnected|StreamLost|(?:httpx|httpcore)\.(?:Read|Write))Error\b/],
  ['unanswered', '502 Bad Gateway', 'text', /\b(?:bad gateway|service (?:temporarily )?unavailable)\b|^(?:HTTP\W?)?50[234]$/i],

  ['maybe-unanswered', 'lock_timeout', 'words', new RegExp(`(?<!connect ?)(?:${timeoutWords.source})`)],
  ['maybe-unanswered', 'context canceled', 'words', /context cancell?ed/],
  ['maybe-unanswered', 'conn-lost', 'words', /(?:conn|connection|socket|stream|channel|transport) ?(?:was |is )?(?:forcibly )?(?:reset|lost|loss|clos|abort|terminated|dropped|broken)/],
  ['maybe-unanswered', 'peer disconnected', 'words', /(?:lost|closed|broken) (?:the |network )?(?:connection|pipe)|reset by peer|hang ?up|gone away|disconnected/],
  ['maybe-unanswered', 'read: EOF', 'words', /\b(?:eof|eoferror|eofexception|epipe|(?:no|empty) (?:answer|reply|response))\b/],
  ['maybe-unanswered', 'ServiceUnavailable', 'words', /bad gateway|service unavailable|code unavailable|\b(?:http|status|code) 50[234]\b/],

  // Services that could not be reached, or are not ready
  ['unserved', 'connect ECONNREFUSED', 'text', /\bE(?:CONNREFUSED|NOTCONN|(?:HOST|NET)(?:UNREACH|DOWN))\b/],
  ['unserved', 'connection refused', 'text', /\b(?:connection|socket|channel|client|stream)(?: to [\w.:-]+)?(?: (?:was|is|has been))?(?: unexpectedly)? refused\b/i],
  ['unserved', 'connection_refused', 'code', /connectionrefused|econnrefused/],
  ['unserved', 'connect timed out', 'text', /connect[ -](?:timed[ -]?out|time-?out)\b|^connect_?timed?_?out$/i],
  ['unserved', 'UND_ERR_CONNECT_TIMEOUT', 'text', /\b(?:UND_ERR_CONNECT(?:_\w*)?|CONNECT)_TIMEOUT\b|\bConnectTimeout\b/],
  ['unserved', 'java.net.ConnectException', 'text', /\b\w*(?:Connect(?:Timeout|ionRefused)?|UnknownHost|NoRouteToHost)(?:Error|Exception)\b|\bConnectionRefused\b/],
  ['unserved', 'could not connect', 'text', /\b(?:cannot|can't|could not|couldn't|unable to|failed to) (?:connect|reach)\b|\bnot connected\b|\bno connection established\b/i],
  ['unserved', 'no route to host', 'text', /\bno route to host\b|\b(?:host|network) is unreachable\b/i],
  ['unserved', 'ENOTFOUND', 'text', /\bE(?:NOTFOUND|AI_AGAIN|AI_FAIL)\b|\bgaierror\b/],
  ['unserved', 'no such host', 'text', /\b(?:getaddrinfo|name resolution|name or service not known|no such host)\b|\b(?:could not|cannot|failed to) (?:translate|resolve|lookup) (?:host|address)/i],
  ['unserved', 'the database system is starting up', 'text', /\bdatabase system is (?:starting up|shutting down|in recovery|not yet accepting)/i],
  ['unserved', 'CLUSTERDOWN The cluster is down', 'text', /\b(?:LOADING|CLUSTERDOWN|MASTERDOWN|TRYAGAIN) |\b(?:BusyLoading|ClientOffline)Error\b/],
  ['unserved', "Stream isn't writeable", 'text', /\bconnection is in closed state\b|\bstream isn't writeable\b/i],
  ['unserved', 'MongoServerSelectionError', 'text', /\bMongo(?:ose)?(?:ServerSelection|TopologyClosed|NotConnected)Error\b|\bNoBrokersAvailable\b|\bPROTOCOL_ENQUEUE_AFTER_\w+/],
  // Node.js says only this of a response that was cut off, but in a history it is a transaction that was rolled back.
  ['unserved', 'aborted', 'text', /^\W*(?:Error: )?aborted\W*$/im],

  ['declined', 'not leader', 'code', /temporarilyunavailable|unreachable|(no|not)leader|noquorum|overloaded/],
  // Faultline's own clients, and the built-in register
  ['declined', 'not-sent', 'code', /notsent|notread|noclient|nodedown|clientmistake/],
  ['declined', 'shard-moving', 'code', /notforwarded|transferring|shardmoving|tooearly|starting|shuttingdown/],
  ['maybe-unanswered', 'unavailable', 'code', /(http)?50[234]|(service)?unavailable|gaveup|forwardlost|abandoned/],
  ['rejected', 'the server replied with status 412', 'words', /precondition failed|conditional check failed|\b(?:http|status|code) 412\b/],

  // Errors that wrap any of the outages above, and do not say which
  ['unanswered', 'fetch failed', 'text', /\bfetch failed\b|\bconnection error\b|\bmax retries per request\b/i],
  ['unanswered', 'connection to db failed', 'text', /\b(?:connection|socket|channel|client|stream)(?: to [\w.:-]+)?(?: (?:was|is|has been))?(?: unexpectedly)? failed\b/i],
  ['unanswered', 'ERR_NETWORK', 'text', /\bERR_(?:NETWORK|BAD_RESPONSE)\b|\bUNAVAILABLE\b|\bcode = Unavailable\b/],
  ['unanswered', "code: '08006'", 'text', /\bcode: '?(?:0800[0-7]|57P0[1-3])\b/],
  ['unanswered', 'CommunicationsException', 'text', /\b\w*(?:Connection|Socket|Communications)(?:Error|Exception)\b/],
  ['unanswered', 'MaxRetriesPerRequestError', 'text', /\b(?:MaxRetriesPerRequest|ClientClosed|ReconnectStrategy|ClusterAllFailed)Error\b/],
  ['unanswered', 'MongoNetworkError', 'text', /\bMongo(?:ose)?(?:Network\w*|PoolCleared|ServerClosed)Error\b|\b(?:PoolCleared\w*Error|ShutdownInProgress|AutoReconnect)\b/],
  ['unanswered', 'HTTP 500', 'text', /\b(?:HTTP(?:\/[\d.]+)?(?: error| status)?|status(?:[ _]?code)?|responded with):? 5\d\d\b/i],
  ['unanswered', '500 Internal Server Error', 'text', /\b5\d\d(?::| \\?"?)? ?(?:internal )?server error\b/i],

  // Words for "nothing is there"
  ['nothing', 'the row does not exist', 'words', /not ?found|no ?such|n[o ]?t (?:exist|present|set\b|find|be found)|non ?existent|unknown key/],
  ['nothing', 'cache miss', 'words', /missing|\bmiss\b|absent|empty|nothing|\b(?:enoent|404|nil)\b|key error|^exhausted\b/],
  ['nothing', 'no rows', 'words', /\bno (?:node for|jobs?|tasks?|objects?|match(?:es|ing)?|rows?|documents?|values?|data|items?|messages?|elements?|records?|results?|entry|key)\b/],
];

/** Words of the meaning `nothing` are not about the data if they come with one of these, as in "leader not found". */
export const infrastructureWords =
  /\b(?:host|leader|primary|route|peer|server|session|connection|quorum|pointer|reply|getaddrinfo|enotfound|404 m?s)\b/;
