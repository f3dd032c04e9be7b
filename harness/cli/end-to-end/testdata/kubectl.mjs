#!/usr/bin/env node
// Stands in for kubectl in the pods of on-pods.sh: as much of it as Faultline uses.

import { spawn } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';

const folder = '/run/lab/pods';
const words = process.argv.slice(2).filter((word) => !/^--(context|namespace)=/.test(word));
const [verb] = words;
const option = (name) => words.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3);
const fail = (message) => {
  process.stderr.write(`Error from server ${message}\n`);
  process.exit(1);
};
const read = (name) => {
  if (!existsSync(`${folder}/${name}`)) fail(`(NotFound): pods "${name}" not found`);
  return readFileSync(`${folder}/${name}`, 'utf8').trim().split(' ');
};
/** As root of the machine, with a folder /run of its own. */
const inHelper = (command) =>
  spawn('unshare', ['--mount', 'sh', '-c', 'mount -t tmpfs tmpfs /run; exec "$@"', 'sh', ...command], {
    stdio: 'inherit',
  });

if (verb === 'get') {
  const items = readdirSync(folder).map((name) => {
    const [uid, podIP, owner] = read(name);
    return {
      metadata: { name, uid, ownerReferences: owner === 'none' ? undefined : [{ uid: owner }] },
      spec: {
        nodeName: 'machine',
        containers: [{ name: 'db', volumeMounts: process.env.LAB_NO_VOLUME ? [] : [{ name: 'data', mountPath: '/tmp' }] }],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
      },
      status: { phase: 'Running', podIP },
    };
  });
  const isWanted = ({ metadata }) => option('selector') === undefined || metadata.name.startsWith('db');
  process.stdout.write(JSON.stringify({ items: items.filter(isWanted) }));
} else if (verb === 'create') {
  // Access reviews, which are all allowed.
  process.stdout.write('true\n'.repeat(JSON.parse(readFileSync(0, 'utf8')).items.length));
} else if (words.includes('--dry-run=server') || (verb === 'delete' && option('selector') !== undefined)) {
  // No admission controller objects, and `run` removes its own pod.
} else if (verb === 'run') {
  const name = words[1];
  if (existsSync(`${folder}/${name}`)) fail(`(AlreadyExists): pods "${name}" already exists`);
  const { spec } = JSON.parse(option('overrides'));
  const helper = inHelper(spec.containers[0].command);
  writeFileSync(`${folder}/${name}`, `00000000 ${helper.pid} none`);
  // Like kubectl, it removes the pod also when it is asked to end.
  process.on('SIGTERM', () => helper.kill());
  helper.on('exit', (code) => {
    rmSync(`${folder}/${name}`, { force: true });
    process.exit(code ?? 1);
  });
} else if (verb === 'exec') {
  const command = words.slice(words.indexOf('--') + 1);
  spawn('nsenter', ['--mount', '--target', read(words[1])[1], ...command], { stdio: 'inherit' }).on(
    'exit',
    (code) => process.exit(code ?? 1),
  );
} else if (verb === 'delete') {
  const name = words[2];
  if (!existsSync(`${folder}/${name}`) && words.includes('--ignore-not-found')) process.exit(0);
  const [uid] = read(name);
  rmSync(`${folder}/${name}`);
  const top = existsSync('/sys/fs/cgroup/cgroup.procs') ? '/sys/fs/cgroup' : '/sys/fs/cgroup/pids';
  while (existsSync(`${top}/pod${uid}`)) {
    const pids = readFileSync(`${top}/pod${uid}/cgroup.procs`, 'utf8').split('\n').filter(Boolean);
    for (const pid of pids) spawn('kill', ['-9', pid]);
    await new Promise((resolve) => setTimeout(resolve, 100));
    try {
      rmdirSync(`${top}/pod${uid}`);
    } catch {
      // Some are still ending, or it is gone.
    }
  }
} else if (verb === 'port-forward') {
  const [, address] = read(words[1].replace('pod/', ''));
  const [from, to] = words[2].split(':');
  createServer((socket) => {
    const pod = connect(Number(to), address);
    // It ends when the pod does not answer.
    pod.on('error', () => process.exit(1));
    socket.on('error', () => pod.destroy());
    socket.pipe(pod).pipe(socket);
  }).listen(Number(from), '127.0.0.1');
} else fail(`(BadRequest): the stand-in does not know "${verb}"`);
