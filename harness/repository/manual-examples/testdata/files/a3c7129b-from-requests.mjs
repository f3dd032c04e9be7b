export default ({ verb, path, body, sent, done }) =>
  verb === 'PING' ? [] : { f: verb, key: path, value: body, start_ms: sent, end_ms: done };
