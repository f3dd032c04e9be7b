// Injects a bug by editing the store's source as it is loaded.
import { appendFileSync, readFileSync } from 'node:fs';

const read = (file) => readFileSync(`${import.meta.dirname}/${file}`, 'utf8');

export function editsOf(bug) {
  if (!bug) return [];
  for (const list of ['bugs.json', 'tuning.json', 'held-out.json']) {
    const entry = JSON.parse(read(list)).find(({ name }) => name === bug);
    if (entry) return entry.edits;
  }
  throw new Error(`unknown RAFT_BUG: ${bug}`);
}

function moduleUrl(file, edits) {
  let source = read(file);
  for (const { find, replace } of edits.filter((edit) => edit.file === file)) {
    const parts = source.split(find);
    if (parts.length !== 2) throw new Error(`an edit matches ${parts.length - 1} places in ${file}, not one`);
    source = parts.join(replace);
  }
  source = source.replace(/from '\.\/(.+)'/g, (_, imported) => `from '${moduleUrl(imported, edits)}'`);
  return `data:text/javascript;base64,${Buffer.from(`${source}//# sourceURL=${file}`).toString('base64')}`;
}

// Returns the exports of the store's modules. Edits call `triggered` where they depart from the correct store.
export async function loadStore(bug, onTrigger) {
  globalThis.triggered = (differs = true) => {
    if (differs) onTrigger();
    return differs;
  };
  const edits = editsOf(bug);
  const files = ['machine.mjs', 'raft.mjs', 'storage.mjs', 'transport.mjs'];
  return Object.assign({}, ...(await Promise.all(files.map((file) => import(moduleUrl(file, edits))))));
}

// The line stays out of the node's output, where it could guide the search that is being measured.
export function traceOnce({ id, bug, trace }) {
  let isDue = trace !== undefined;
  return () => {
    try {
      if (isDue) appendFileSync(trace, `${id} triggered ${bug}\n`);
      isDue = false;
    } catch (error) {
      // An injected disk fault must not turn the trace into a crash. The next trigger tries again.
      if (!['ENOSPC', 'EIO'].includes(error.code)) throw error;
    }
  };
}
