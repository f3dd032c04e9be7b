// Builds and starts a server binary from your solution, without modifying your files.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const folder = import.meta.dirname;
export const program = join(folder, 'server');

function build() {
  const labs = join(folder, '..');
  const added = join(folder, '_added');
  // A copy of your persister that also writes Raft's state to disk.
  const persister = 'tester1/persister.go';
  const saves = /^(func \((\w+) \*Persister\) Save.*\{)$/gm;
  const kept = readFileSync(join(labs, persister), 'utf8').replace(saves, '$1 defer $2.keep()');
  writeFileSync(join(added, persister), kept);
  // These files are added to the lab packages for this build only.
  const files = readdirSync(added, { recursive: true }).filter((file) => file.endsWith('.go'));
  const Replace = Object.fromEntries(files.map((file) => [join(labs, file), join(added, file)]));
  const overlay = join(added, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace }));
  const command = ['build', '-overlay', overlay, '-o', program, './_server'];
  execFileSync('go', command, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'] });
}

// With --env sim, this file is loaded again inside the simulation.
if (process.env.FAULTLINE_SIMULATION === undefined) build();

export const servers = {
  start: ({ number, listen, nodes, data }) => [
    program,
    String(number - 1),
    listen.client,
    data,
    ...nodes.map(({ peer }, i) => (i === number - 1 ? listen.peer : peer)),
  ],
  leads: async ({ url }, signal) => (await fetch(`${url}/leads`, { signal })).json(),
  // kill:all exposes state that Raft did not persist, because no surviving server still has it in memory.
  usualFaults: ['partition', 'kill:all', 'kill:leader'],
  neverLogged: ['DATA RACE'],
};

export const unreliable = {
  about: 'makes a server drop 10% of its incoming RPCs and 10% of its replies',
  start: ({ url }, signal) => fetch(`${url}/unreliable`, { signal }),
  // A dead server is reliable again after its restart.
  stop: ({ url }, signal) => fetch(`${url}/reliable`, { signal }).catch(() => undefined),
};

/** Sends one operation to a server. Only a "not the leader" error is definite. */
export async function send({ url }, call, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(call), signal });
  if (!reply.ok) throw Object.assign(new Error(await reply.text()), { definite: reply.status === 421 });
  return reply.json();
}

/** A client is a process with one of your clerks. */
export const clerk = ({ nodes, reach }) => {
  const addresses = nodes.map(({ peer }) => reach(peer)).map(({ host, port }) => `${host}:${port}`);
  return [program, 'clerk', '', '', ...addresses];
};
