// Keeps values in memory, and answers one request in 25 with an error. Its first argument says from when on: once it is `older` than a
// warm-up, or once it has been `paused`.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [habit, listen] = process.argv.slice(2);
const [host, port] = listen.split(':');
const values = new Map();
let [requests, isShedding, tickAt] = [0, false, performance.now()];

setInterval(() => {
  const now = performance.now();
  isShedding ||= habit === 'older' ? now > 2_500 : now - tickAt > 250;
  tickAt = now;
}, 100);

createServer(async (request, response) => {
  const value = await text(request);
  if (isShedding && ++requests % 25 === 0) return response.writeHead(429).end();
  if (request.method === 'PUT') values.set(request.url, value);
  response.end(values.get(request.url));
}).listen(Number(port), host);
