// Registers and transactions in PostgreSQL: the first node is the primary, the others are its standbys. A standby answers reads from
// its own copy, which is a little behind, and refuses writes.

import { once } from "node:events";
import { connect } from "node:net";

// Debian and Ubuntu keep the server's programs out of the PATH, in a directory for each version. The newest is used.
const findPrograms = "for each in /usr/lib/postgresql/*/bin; do found=$each:$found; done; PATH=$PATH:$found; exec \"$0\" \"$@\"";

/** The command of one of the server's programs, or of one that starts them. */
export const withPrograms = (...command) => [
	"sh",
	"-c",
	findPrograms,
	...command
];

export const tables = [
	"create table if not exists registers (key text primary key, value int not null)",
	"create table if not exists lists (key int primary key, value text not null)",
	"create table if not exists accounts (name text primary key, balance int not null)"
];

/** `isolation`: the transaction isolation level; defaults to the server's. */
export function postgres({ isolation = "read committed" } = {}) {
	let majorVersion = Number.POSITIVE_INFINITY;
	const transact = async (socket, work) => {
		await query(socket, `begin isolation level ${isolation}`);
		const result = await work().catch(async (error) => {
			// The connection may be used again.
			await query(socket, "rollback").catch(() => socket.destroy());
			throw error;
		});
		await query(socket, "commit");
		return result;
	};
	return {
		name: isolation === "read committed" ? "postgres" : `postgres-${isolation.replace(" ", "-")}`,
		packages: ["postgresql-15"],
		debian: 12,
		alwaysReconnect: false,
		usualPorts: { client: 5432 },
		dataFiles: ["db/pg_wal/*", "db/base/**"],
		files: () => ({ "hba.conf": "host all all all trust\nhost replication all all trust\n" }),
		async setUp({ run, data }) {
			await run(withPrograms("initdb", "--username=test", "--no-sync", `${data}/db`), 6e4);
			majorVersion = Number(await run(["cat", `${data}/db/PG_VERSION`]));
		},
		join({ run, data, nodes: [primary] }) {
			const [host = "", port = ""] = primary?.client.split(":") ?? [];
			const from = [
				"--username=test",
				`--host=${host}`,
				`--port=${port}`
			];
			return run(withPrograms("pg_basebackup", ...from, "--write-recovery-conf", `--pgdata=${data}/db`), 6e4);
		},
		start({ data, listen }) {
			const settings = [
				`port=${listen.client.split(":")[1]}`,
				"listen_addresses=*",
				`hba_file=${data}/hba.conf`,
				// Clients use TCP. A socket's lock file in the data directory could be left empty by a power loss.
				"unix_socket_directories=",
				// Standbys join at the same time, and the checkpoint of one would remove the log that another is about to copy.
				majorVersion < 13 ? "wal_keep_segments=64" : "wal_keep_size=1GB"
			];
			const server = [
				"postgres",
				"-D",
				`${data}/db`,
				...settings.flatMap((setting) => ["-c", setting])
			];
			// After a power loss, another process may have the PID in the lock file, and the server would refuse to start.
			return withPrograms("sh", "-c", "rm -f \"$0\"; exec \"$@\"", `${data}/db/postmaster.pid`, ...server);
		},
		async prepare({ host, port }, signal) {
			const socket = await open(host, port, signal);
			for (const table of tables) await query(socket, table);
			socket.destroy();
		},
		connect: ({ host, port }, signal) => open(host, port, signal),
		disconnect: (socket) => socket.destroy(),
		read: async (socket, key) => (await query(socket, `select value from registers where key = '${key}'`))[0],
		write: (socket, key, value) => query(socket, `insert into registers values ('${key}', ${value}) on conflict (key) do update set value = ${value}`),
		async cas(socket, key, from, to) {
			const swap = `update registers set value = ${to} where key = '${key}' and value = ${from} returning value`;
			return (await query(socket, swap)).length === 1;
		},
		objects: objectsWith(transact),
		// A standby refuses writes and the level serializable, and the server aborts transactions in conflicts and deadlocks.
		definite: [
			"25006",
			"0A000",
			"40001",
			"40P01"
		]
	};
}

function objectsWith(transact) {
	return {
		append: { txn: (socket, { value }) => transact(socket, () => inOrder(value, async (f, key, element) => {
			if (f === "r") {
				const [list] = await query(socket, `select value from lists where key = ${key}`);
				return (list ?? "").split(",").filter(Boolean).map(Number);
			}
			await query(socket, `insert into lists values (${key}, '${element}') on conflict (key) do update set value = lists.value || ',${element}'`);
			return element;
		})) },
		wr: { txn: (socket, { value }) => transact(socket, () => inOrder(value, async (f, key, written) => {
			if (f === "r") {
				const [found] = await query(socket, `select value from registers where key = '${key}'`);
				return found === undefined ? null : Number(found);
			}
			await query(socket, `insert into registers values ('${key}', ${written}) on conflict (key) do update set value = ${written}`);
			return written;
		})) },
		bank: {
			open: (socket, { value }) => query(socket, `insert into accounts values ${Object.entries(value).map(([name, balance]) => `('${name}', ${balance})`).join(", ")} on conflict do nothing`),
			read: async (socket) => JSON.parse((await query(socket, "select json_object_agg(name, balance) from accounts"))[0] ?? "{}"),
			transfer: (socket, { value: { from, to, amount } }) => transact(socket, async () => {
				const balanceOf = async (name) => Number((await query(socket, `select balance from accounts where name = '${name}'`))[0]);
				const [left, right] = [await balanceOf(from) - amount, await balanceOf(to) + amount];
				if (left < 0) throw Object.assign(new Error("the balance is too low"), { definite: true });
				await query(socket, `update accounts set balance = ${left} where name = '${from}'`);
				await query(socket, `update accounts set balance = ${right} where name = '${to}'`);
			})
		}
	};
}

export default postgres();

/** Runs the operations of a transaction one after the other, and returns them with their results. */
async function inOrder(operations, run) {
	const results = [];
	for (const [f, key, value] of operations) results.push([
		f,
		key,
		await run(f, key, value)
	]);
	return results;
}

export async function open(host, port, signal) {
	const socket = connect({
		host,
		port,
		signal
	});
	socket.on("error", () => {});
	// With a lasting listener, later ones are called for new bytes only, not at once for half a message.
	socket.on("readable", () => {});
	await once(socket, "connect", { signal });
	// Version 3.0 of the protocol.
	const start = Buffer.from("\0\0\0user\0test\0database\0postgres\0\0", "latin1");
	socket.write(Buffer.concat([int(start.length + 4), start]));
	await answer(socket);
	return socket;
}

/** The first column of each row. */
export async function query(socket, sql) {
	const text = Buffer.from(`${sql}\0`);
	socket.write(Buffer.concat([
		Buffer.from("Q"),
		int(text.length + 4),
		text
	]));
	return answer(socket);
}

/** Reads messages until the server is ready for the next query. Throws its error, with the code of SQL. */
async function answer(socket) {
	const rows = [];
	let error;
	for (;;) {
		const head = await take(socket, 5);
		const type = String.fromCharCode(head[0] ?? 0);
		const body = await take(socket, head.readInt32BE(1) - 4);
		if (type === "D") rows.push(body.toString("utf8", 6, 6 + body.readInt32BE(2)));
		if (type === "E") {
			const fields = body.toString().split("\0");
			const field = (name) => fields.find((each) => each.startsWith(name))?.slice(1);
			error = Object.assign(new Error(field("M")), { code: field("C") });
			// Errors that end the session.
			if (field("V") !== "ERROR") throw error;
		}
		if (type === "Z" && error !== undefined) throw error;
		if (type === "Z") return rows;
	}
}

/** The next bytes. */
async function take(socket, length) {
	if (length === 0) return Buffer.alloc(0);
	for (;;) {
		const bytes = socket.read(length);
		if (bytes?.length === length) return bytes;
		if (bytes !== null || socket.destroyed || socket.readableEnded) throw new Error("the connection was lost");
		await once(socket, "readable");
	}
}

function int(value) {
	const bytes = Buffer.alloc(4);
	bytes.writeInt32BE(value);
	return bytes;
}
