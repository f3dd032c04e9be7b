// Transactions in one MariaDB server at its default isolation, REPEATABLE READ, which loses updates: two transactions can read the same
// value and both replace it. A bank loses transfers in this way, unless they lock the balances that they read.

import { once } from "node:events";
import { connect } from "node:net";

/** `snapshots`: the server refuses to replace what has changed since the transaction read it. */
export function mariadb({ locks = false, snapshots = false } = {}) {
	return {
		name: locks ? "mariadb-locks" : snapshots ? "mariadb-snapshots" : "mariadb",
		packages: ["mariadb-server"],
		debian: 12,
		usualPorts: { client: 3306 },
		dataFiles: ["db/ib*", "db/**/*.ibd"],
		setUp: ({ run, data }) => run(installCommand(data), 6e4),
		start({ data, listen }) {
			const [host = "", port = ""] = listen.client.split(":");
			const address = [
				`--bind-address=${host}`,
				`--port=${port}`,
				`--socket=${data}/socket`
			];
			const isolation = `--innodb-snapshot-isolation=${snapshots ? "ON" : "OFF"}`;
			return [
				"mariadbd",
				"--no-defaults",
				`--datadir=${data}/db`,
				...address,
				"--skip-grant-tables",
				isolation
			];
		},
		async prepare({ host, port }, signal) {
			const socket = await open(host, port, signal);
			await query(socket, "create table if not exists test.accounts (id varchar(9) primary key, balance int)");
			await query(socket, "create table if not exists test.lists (id int primary key, value text)");
			await query(socket, "create table if not exists test.registers (id int primary key, value int)");
			socket.destroy();
		},
		connect: ({ host, port }, signal) => open(host, port, signal),
		// Deadlocks, lock timeouts, and conflicts with `snapshots`: the server has rolled back, or does when the connection ends.
		definite: [
			1205,
			1213,
			1020
		],
		alwaysReconnect: true,
		disconnect: (socket) => socket.destroy(),
		objects: {
			append: { txn: (socket, { value }) => transact(socket, value, {
				read: async (key) => {
					const [row] = await query(socket, `select value from test.lists where id = ${key}`);
					return (row?.[0] ?? "").split(",").filter(Boolean).map(Number);
				},
				change: (key, element) => query(socket, `insert into test.lists values (${key}, '${element}') on duplicate key update value = concat(value, ',${element}')`)
			}) },
			wr: { txn: (socket, { value }) => transact(socket, value, {
				read: async (key) => {
					const [row] = await query(socket, `select value from test.registers where id = ${key}`);
					return row === undefined ? null : Number(row[0]);
				},
				change: (key, written) => query(socket, `insert into test.registers values (${key}, ${written}) on duplicate key update value = ${written}`)
			}) },
			bank: {
				async open(socket, { value }) {
					const rows = Object.entries(value).map(([id, has]) => `('${id}', ${has})`);
					await query(socket, `insert ignore into test.accounts values ${rows.join(", ")}`);
				},
				async read(socket) {
					const rows = await query(socket, "select id, balance from test.accounts");
					return Object.fromEntries(rows.map(([id, balance]) => [id, Number(balance)]));
				},
				async transfer(socket, { value }) {
					try {
						if (!await move(socket, value, locks)) return false;
					} catch (error) {
						// Without a commit it never happens.
						throw Object.assign(error, { definite: true });
					}
					return query(socket, "commit");
				}
			}
		}
	};
}

export default mariadb();

export function installCommand(data) {
	return [
		"mariadb-install-db",
		`--datadir=${data}/db`,
		"--auth-root-authentication-method=normal"
	];
}

/** Returns the operations with the values that were read. */
async function transact(socket, operations, { read, change }) {
	const results = [];
	await query(socket, "begin");
	for (const [f, key, value] of operations) {
		if (f === "r") results.push([
			f,
			key,
			await read(key)
		]);
		else {
			await change(key, value);
			results.push([
				f,
				key,
				value
			]);
		}
	}
	await query(socket, "commit");
	return results;
}

/** False if the balance is too low. */
async function move(socket, { from, to, amount }, locks) {
	await query(socket, "begin");
	const select = `select id, balance from test.accounts where id in ('${from}', '${to}')`;
	const balances = new Map(await query(socket, `${select}${locks ? " for update" : ""}`));
	const left = Number(balances.get(from)) - amount;
	if (!(left >= 0)) {
		await query(socket, "rollback");
		return false;
	}
	await query(socket, `update test.accounts set balance = ${left} where id = '${from}'`);
	const sum = Number(balances.get(to)) + amount;
	await query(socket, `update test.accounts set balance = ${sum} where id = '${to}'`);
	return true;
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
	await receive(socket);
	const login = Buffer.alloc(32);
	// Protocol 4.1 with transactions, and a password, which is empty.
	login.writeUInt32LE(41472);
	login.writeUInt32LE(2 ** 24, 4);
	send(socket, 1, Buffer.concat([login, Buffer.from("root\0\0")]));
	refuse(await receive(socket));
	return socket;
}

/** The rows of a result, as texts. */
export async function query(socket, sql) {
	send(socket, 0, Buffer.from(`\x03${sql}`));
	const first = refuse(await receive(socket));
	if (first[0] === 0) return [];
	while (!isEnd(await receive(socket)));
	const rows = [];
	for (let row = refuse(await receive(socket)); !isEnd(row); row = refuse(await receive(socket))) {
		const texts = [];
		for (let at = 0; at < row.length;) {
			// A text of more than 250 bytes has its length in the next two.
			const isLong = row[at] === 252;
			const length = isLong ? row.readUInt16LE(at + 1) : row[at] ?? 0;
			const start = at + (isLong ? 3 : 1);
			at = start + length;
			texts.push(row.toString("utf8", start, at));
		}
		rows.push(texts);
	}
	return rows;
}

function isEnd(packet) {
	return packet[0] === 254 && packet.length < 9;
}

/** Throws the error that the packet holds. */
function refuse(packet) {
	if (packet[0] !== 255) return packet;
	throw Object.assign(new Error(packet.toString("utf8", 9)), { code: packet.readUInt16LE(1) });
}

async function receive(socket) {
	return take(socket, (await take(socket, 4)).readUIntLE(0, 3));
}

function send(socket, number, body) {
	const head = Buffer.alloc(4);
	head.writeUIntLE(body.length, 0, 3);
	head[3] = number;
	socket.write(Buffer.concat([head, body]));
}

/** The next bytes. */
async function take(socket, length) {
	for (;;) {
		const bytes = socket.read(length);
		if (bytes?.length === length) return bytes;
		if (bytes !== null || socket.destroyed || socket.readableEnded) throw new Error("the connection was lost");
		await once(socket, "readable");
	}
}
