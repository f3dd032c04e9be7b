// A server that no test should use. It prints a line when it listens, and then echoes and prints all data, until its stdin closes.
//
//   bystander.mjs PORT…

import { once } from 'node:events';
import { createServer } from 'node:net';

function echo(socket) {
  socket.on('error', () => {});
  socket.on('data', (data) => process.stdout.write(data));
  socket.pipe(socket);
}

for (const port of process.argv.slice(2)) await once(createServer(echo).listen(Number(port)), 'listening');
console.log('listening');
process.stdin.on('end', () => process.exit()).resume();
