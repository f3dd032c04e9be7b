// seats-server.mjs
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';

const [address, atomic] = process.argv.slice(2);
const sold = new Map();

async function book(show, seats) {
  if ((sold.get(show) ?? 0) + seats > 10) return false;
  if (atomic === 'false') await setTimeout(50); // the payment
  sold.set(show, (sold.get(show) ?? 0) + seats);
  return true;
}

const [host, port] = address.split(':');
createServer(async (request, response) => {
  const { f, key, value } = JSON.parse(await text(request));
  response.end(JSON.stringify(f === 'book' ? await book(key, value) : (sold.get(key) ?? 0)));
}).listen(Number(port), host);
