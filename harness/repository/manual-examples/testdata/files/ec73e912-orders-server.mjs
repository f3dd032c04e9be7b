// orders-server.mjs
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [address, data, resume] = process.argv.slice(2);
const save = (list, id) => appendFileSync(`${data}/${list}`, `${id}\n`);
const load = (list) =>
  readFileSync(`${data}/${list}`, { encoding: 'utf8', flag: 'a+' }).split('\n').filter(Boolean).map(Number);

if (resume === 'true') {
  const shipped = load('shipped');
  for (const id of load('orders')) if (!shipped.includes(id)) save('shipped', id);
}

const [host, port] = address.split(':');
createServer(({ method, url = '' }, response) => {
  const [, list, id] = url.split('/');
  if (method === 'GET') return response.end(JSON.stringify(load(list)));
  save('orders', id);
  setTimeout(() => save('shipped', id), 500);
  response.end('null');
}).listen(Number(port), host);
