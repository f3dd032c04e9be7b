// Registers in OVSDB, the database of Open vSwitch, on a Raft cluster. Any server answers reads from its own copy, and passes writes on
// to the leader.

import { once } from "node:events";
import { connect } from "node:net";

const tables = {
	name: "registers",
	version: "1.0.0",
	tables: { register: {
		columns: {
			key: { type: "string" },
			value: { type: "integer" }
		},
		indexes: [["key"]]
	} }
};

/** `atLeader`: only the leader serves clients, like the server's client with --leader-only. */
export function ovsdb({ atLeader = false } = {}) {
	return {
		name: atLeader ? "ovsdb-leader" : "ovsdb",
		packages: ["openvswitch-common"],
		debian: 12,
		usualPorts: { client: 6640 },
		files: () => ({ "registers.json": JSON.stringify(tables) }),
		// A server listens at the address that it announces.
		setUp: ({ run, data, advertise }) => run([
			"ovsdb-tool",
			"create-cluster",
			`${data}/db`,
			`${data}/registers.json`,
			`tcp:${advertise.peer}`
		]),
		join: ({ run, data, advertise, nodes: [first] }) => run([
			"ovsdb-tool",
			"join-cluster",
			`${data}/db`,
			"registers",
			`tcp:${advertise.peer}`,
			`tcp:${first?.peer}`
		]),
		start({ data, listen }) {
			const [host, port] = listen.client.split(":");
			return [
				"ovsdb-server",
				`--remote=ptcp:${port}:${host}`,
				`--unixctl=${data}/control`,
				`${data}/db`
			];
		},
		isComplete: async (node, signal) => (await statusOf(node, signal)).connected,
		leads: async (node, signal) => (await statusOf(node, signal)).leader,
		raftMessage,
		...atLeader && { clientsFollowLeader: true },
		async connect(node, signal) {
			const client = await open(node, signal);
			if (!atLeader || (await status(client)).leader) return client;
			client.close();
			throw new Error("not the leader");
		},
		disconnect: (client) => client.close(),
		async read(client, key) {
			const [found] = await transact(client, [select(key)]);
			return found?.rows?.[0]?.["value"];
		},
		async write(client, key, value) {
			const [{ count = 0 } = {}] = await transact(client, [update(key, value)]);
			if (count === 0) await transact(client, [{
				op: "insert",
				table: "register",
				row: {
					key,
					value
				}
			}]);
		},
		async cas(client, key, from, to) {
			const where = [...isKey(key), [
				"value",
				"==",
				from
			]];
			const [{ count = 0 } = {}] = await transact(client, [{
				...update(key, to),
				where
			}]);
			return count === 1;
		},
		// A server repeats a transaction when its leader changes, and then may find its own row in the way: that is no refusal.
		definite: ["not the leader"]
	};
}

export default {
	...ovsdb(),
	raft: true
};

/** The servers send each other JSON-RPC notifications. */
function raftMessage({ method, params }) {
	const [message = {}] = params ?? [];
	const { term, is_prevote: preVote } = message;
	switch (method) {
		case "vote_request": return {
			type: method,
			term,
			preVote,
			lastLogIndex: message["last_log_index"],
			lastLogTerm: message["last_log_term"]
		};
		case "vote_reply":
 // It names the server that the voter has chosen.
		return {
			term,
			preVote,
			voteGranted: message["vote"] === message["to"]
		};
		case "append_request": {
			const { log, ...positions } = message;
			const entries = log.map((entry) => ({
				term: entry["term"],
				hash: entry["eid"],
				type: "servers" in entry ? "configuration" : "command"
			}));
			return {
				...positions,
				entries
			};
		}
		case "append_reply": {
			const prevLogIndex = Number(message["prev_log_index"]);
			if (message["result"] !== "OK") return {
				term,
				success: false,
				prevLogIndex
			};
			return {
				term,
				success: true,
				matchIndex: prevLogIndex + Number(message["n_entries"])
			};
		}
		case "install_snapshot_request": return {
			term,
			lastIncludedIndex: message["last_index"],
			lastIncludedTerm: message["last_term"]
		};
		case "install_snapshot_reply": return {
			term,
			success: true,
			matchIndex: message["last_index"]
		};
		default: return {};
	}
}

const isKey = (key) => [[
	"key",
	"==",
	key
]];
const select = (key) => ({
	op: "select",
	table: "register",
	where: isKey(key),
	columns: ["value"]
});

const update = (key, value) => ({
	op: "update",
	table: "register",
	where: isKey(key),
	row: { value }
});

async function transact(client, operations, database = "registers") {
	const results = await client.request("transact", [database, ...operations]);
	const failed = results.find((result) => typeof result?.error === "string");
	if (failed) throw new Error(`${failed.error}: ${failed.details ?? ""}`);
	return results.map((result) => result ?? {});
}

/** Whether the server is connected to the cluster, and leads it. */
async function status(client) {
	const where = [[
		"name",
		"==",
		"registers"
	]];
	const columns = ["connected", "leader"];
	const [found] = await transact(client, [{
		op: "select",
		table: "Database",
		where,
		columns
	}], "_Server");
	const { connected, leader } = found?.rows?.[0] ?? {};
	return {
		connected: connected === true,
		leader: leader === true
	};
}

async function statusOf(node, signal) {
	const client = await open(node, signal);
	try {
		return await status(client);
	} finally {
		client.close();
	}
}

/** JSON-RPC. The server closes connections that do not answer its echo. */
async function open({ host, port }, signal) {
	const socket = connect({
		host,
		port,
		signal
	});
	socket.setEncoding("utf8");
	let text = "";
	let settle = {
		resolve(_result) {},
		reject(_error) {}
	};
	socket.on("error", () => {});
	socket.on("close", () => settle.reject(new Error("the connection was lost")));
	socket.on("data", (more) => {
		text += more;
		// Messages follow each other without a separator.
		for (let end = text.indexOf("}"); end !== -1; end = text.indexOf("}", end + 1)) {
			const message = parsed(text.slice(0, end + 1));
			if (message === undefined) continue;
			text = text.slice(end + 1);
			end = -1;
			const { id, method, params, result, error } = message;
			if (method === "echo") socket.write(JSON.stringify({
				id,
				result: params,
				error: null
			}));
			else if (error === null) settle.resolve(result);
			else settle.reject(new Error(JSON.stringify(error)));
		}
	});
	await once(socket, "connect", { signal });
	return {
		request: (method, params) => new Promise((resolve, reject) => {
			if (socket.destroyed) return reject(new Error("the connection was lost"));
			settle = {
				resolve,
				reject
			};
			socket.write(JSON.stringify({
				id: 1,
				method,
				params
			}));
		}),
		close: () => socket.destroy()
	};
}

function parsed(text) {
	try {
		return JSON.parse(text);
	} catch {
		return undefined;
	}
}
