#!/usr/bin/env node
// A user's store. The first node keeps the data on its disk, and the others pass everything on to it. With STALE=1 they answer
// reads from a copy that is a little behind, with REFUSE=1 they refuse writes. With FORMAT=2 the log has another format, of which a program
// without it overlooks the records.
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const http = require('node:http');

const flags = (name) => process.argv.flatMap((word, i, all) => (all[i - 1] === name ? [word] : []));
const [id] = flags('--id');
const [host, port] = flags('--listen')[0].split(':');
const first = flags('--peer').find((peer) => peer.startsWith('n1='))?.slice(3);
const log = `${flags('--data')[0]}/log`;

let values = {};
if (id === 'n1' && existsSync(log)) {
  for (const line of readFileSync(log, 'utf8').split('\n').slice(0, -1)) {
    const { changes, ...entry } = JSON.parse(line);
    Object.assign(values, entry, process.env.FORMAT === '2' ? changes : {});
  }
}

function ask(method, url, body, answer) {
  const [firstHost, firstPort] = first.split(':');
  const request = http.request({ host: firstHost, port: firstPort, method, path: url, timeout: 1000 }, (reply) => {
    let text = '';
    reply.on('data', (piece) => (text += piece));
    reply.on('end', () => answer(reply.statusCode, text));
    reply.on('error', () => answer(503, ''));
  });
  request.on('timeout', () => request.destroy());
  request.on('error', () => answer(503, ''));
  request.end(body);
}

function here(method, url, body, answer) {
  if (url === '/') return answer(200, JSON.stringify(values));
  if (method === 'PUT') {
    const entry = { [url]: body };
    appendFileSync(log, `${JSON.stringify(process.env.FORMAT === '2' ? { changes: entry } : entry)}\n`, { flush: true });
    values[url] = body;
    return answer(200, '');
  }
  return values[url] === undefined ? answer(404, '') : answer(200, values[url]);
}

if (process.env.STALE && first) {
  const copy = () =>
    ask('GET', '/', '', (status, text) => {
      if (status === 200) values = JSON.parse(text);
      setTimeout(copy, 300);
    });
  copy();
}

http
  .createServer((request, reply) => {
    let body = '';
    request.on('data', (piece) => (body += piece));
    request.on('end', () => {
      if (process.env.REFUSE && first !== undefined && request.method === 'PUT') {
        reply.writeHead(421);
        reply.end();
        return;
      }
      const isHere = first === undefined || (process.env.STALE && request.method === 'GET');
      (isHere ? here : ask)(request.method, request.url, body, (status, text) => {
        reply.writeHead(status);
        reply.end(text);
      });
    });
  })
  .listen(port, host);
