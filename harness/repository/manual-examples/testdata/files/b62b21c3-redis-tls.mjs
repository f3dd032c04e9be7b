// redis-tls.mjs
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Redis } from 'ioredis';
import redisStore from './redis-store.mjs';

const password = 'secret';
const dir = mkdtempSync(`${tmpdir()}/certificates-`);
const readPem = (file) => readFileSync(`${dir}/${file}`, 'utf8');
const createCert = (name, ...args) => {
  const files = ['-keyout', `${name}.key`, '-out', `${name}.crt`];
  const subject = ['-nodes', '-newkey', 'rsa:2048', '-subj', `/CN=${name}`];
  execFileSync('openssl', ['req', '-x509', ...subject, ...files, ...args], { cwd: dir, stdio: 'pipe' });
};
createCert('ca');

export default {
  ...redisStore,
  packages: ['redis-server'],
  files({ name, nodes }) {
    const hosts = new Set(['127.0.0.1', ...nodes.map(({ client }) => client.split(':')[0])]);
    const names = `subjectAltName=${[...hosts].map((host) => `IP:${host}`)}`;
    createCert(name, '-CA', 'ca.crt', '-CAkey', 'ca.key', '-addext', names);
    return {
      'ca.crt': readPem('ca.crt'),
      'node.crt': readPem(`${name}.crt`),
      'node.key': readPem(`${name}.key`),
      'redis.conf': `
        port 0
        tls-ca-cert-file ca.crt
        tls-cert-file node.crt
        tls-key-file node.key
        tls-auth-clients no
        tls-replication yes
        requirepass ${password}
        masterauth ${password}
        appendonly yes`,
    };
  },
  start({ number, nodes, listen, data }) {
    const [host, port] = listen.client.split(':');
    const primary = nodes[0].client.split(':');
    const role = number === 1 ? [] : ['--replicaof', ...primary];
    return ['redis-server', `${data}/redis.conf`, '--dir', data, '--bind', host, '--tls-port', port, ...role];
  },
  async connect({ host, port }) {
    const tls = { ca: readPem('ca.crt') };
    const redis = new Redis({ host, port, password, tls, lazyConnect: true, retryStrategy: null });
    redis.on('error', () => {}); // calls throw the same error
    await redis.connect();
    return redis;
  },
};
