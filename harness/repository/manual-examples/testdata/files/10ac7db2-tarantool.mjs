// Registers in Tarantool: the first node takes writes, and the others are its replicas. Clients read at their node, from its own copy.

import { once } from "node:events";
import { connect } from "node:net";

/** `sync`: a write is acknowledged once a majority has it. */
export function tarantool({ sync = false } = {}) {
	return {
		name: sync ? "tarantool-sync" : "tarantool",
		packages: ["tarantool"],
		debian: 12,
		dataFiles: ["*.xlog", "*.snap"],
		files: (node) => ({ "init.lua": program(node, sync) }),
		start: ({ data }) => ["tarantool", `${data}/init.lua`],
		isComplete: async (node, signal) => {
			const socket = await openConsole(node, signal);
			try {
				return await evaluate(socket, "isComplete()") === true;
			} finally {
				socket.destroy();
			}
		},
		leads: ({ number }) => number === 1,
		clientsFollowLeader: true,
		connect: openConsole,
		disconnect: (socket) => socket.destroy(),
		read: (socket, key) => evaluate(socket, `read('${key}')`),
		write: (socket, key, value) => evaluate(socket, `write('${key}', ${value})`),
		cas: async (socket, key, from, to) => await evaluate(socket, `cas('${key}', ${from}, ${to})`) === true,
		definite: ["read-only mode"]
	};
}

export default tarantool();

/** What each server runs at its start. */
function program({ data, listen, nodes, number }, sync) {
	return `
box.cfg {
  work_dir = '${data}',
  listen = '${listen.peer}',
  wal_mode = 'fsync',
  memtx_memory = 64 * 2^20,
  replication = { ${nodes.map(({ peer }) => `'${peer}'`).join(", ")} },
  replication_timeout = 0.5,
  -- A server that returns serves at once, although others are away.
  replication_connect_quorum = 1,
  replication_synchro_quorum = ${Math.floor(nodes.length / 2) + 1},
  read_only = ${number !== 1},
}

if not box.cfg.read_only and not box.space.registers then
  box.schema.user.grant('guest', 'super')
  local registers = box.schema.space.create('registers', { is_sync = ${sync} })
  registers:create_index('primary', { parts = { { 1, 'string' } } })
end

function read(key)
  local found = box.space.registers:get(key)
  return found and found[2]
end

function write(key, value)
  box.space.registers:replace { key, value }
end

function cas(key, from, to)
  -- No other request runs between these two, since only the second one waits.
  if read(key) ~= from then return false end
  write(key, to)
  return true
end

-- Replicas cannot join while a synchronous write waits for them.
function isComplete()
  if box.cfg.read_only then return box.space.registers ~= nil end
  local joined = 0
  for _, replica in pairs(box.info.replication) do
  local follows = replica.downstream and replica.downstream.status == 'follow'
  if follows or replica.id == box.info.id then joined = joined + 1 end
  end
  return joined == ${nodes.length} and box.space.registers ~= nil
end

require('console').listen('${listen.client}')
`;
}

/** The console takes a line of Lua, and answers with a document in YAML. */
async function openConsole({ host, port }, signal) {
	const socket = connect({
		host,
		port,
		signal
	});
	socket.on("error", () => {});
	// With a lasting listener, later ones are called for new text only.
	socket.on("readable", () => {});
	socket.setEncoding("utf8");
	await once(socket, "connect", { signal });
	await readUntil(socket, /for interactive help *\n$/);
	return socket;
}

async function evaluate(socket, expression) {
	socket.write(`require('json').encode({ ${expression} })\n`);
	const text = await readUntil(socket, /\n\.\.\.\n$/);
	const [, result] = /^---\n- '(\[.*\]|\{\})'\n/.exec(text) ?? [];
	if (result === undefined) throw new Error(text.replace(/^---\n- error: |\n\.\.\.\n$/g, ""));
	return JSON.parse(result)[0];
}

async function readUntil(socket, end) {
	let text = "";
	while (!end.test(text)) {
		const more = socket.read();
		if (more !== null) text += more;
		else if (socket.destroyed || socket.readableEnded) throw new Error("the connection was lost");
		else await once(socket, "readable");
	}
	return text;
}
