// Passes connections on, as a tunnel or an engine's TCP listener does, until its stdin closes. Prints a line when it listens.
//
//   relay.mjs HOST:PORT TARGET      TARGET is HOST:PORT, or the path of a Unix socket.

import { connect, createServer } from 'node:net';

const [from, to] = process.argv.slice(2).map((text) => {
  const [host, port] = text.split(':');
  return port === undefined ? { path: text } : { host, port: Number(port) };
});

createServer({ allowHalfOpen: true }, (client) => {
  const server = connect({ ...to, allowHalfOpen: true });
  client.on('error', () => server.destroy());
  server.on('error', () => client.destroy());
  client.pipe(server).pipe(client);
}).listen(from, () => console.log('listening'));
process.stdin.on('end', () => process.exit()).resume();
