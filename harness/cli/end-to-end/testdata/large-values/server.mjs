// Keeps each value in a file. Its first argument says what it does with a value of more than 64 KiB.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [habit, data, listen] = process.argv.slice(2);
const [host, port] = listen.split(':');
const limit = 65_536;
const cache = new Map();

createServer(async (request, response) => {
  const file = data + request.url;
  if (habit === 'hides' && existsSync(file) && readFileSync(file).length > limit) return response.writeHead(500).end();
  if (request.method === 'GET') return response.end(cache.get(file) ?? (existsSync(file) ? readFileSync(file) : ''));
  const value = await text(request);
  if (habit === 'refuses' && value.length > limit) return response.writeHead(413).end();
  writeFileSync(`${file}.new`, habit === 'truncates' ? value.slice(0, limit) : value);
  renameSync(`${file}.new`, file);
  cache.set(file, value);
  response.end();
}).listen(Number(port), host);
