// Registers and versioned keys in ZooKeeper, each stored as a znode under the root. A server serves reads from its own
// state, which may be stale. A sync before the read makes it catch up with its leader. The leader does not consult a quorum
// for this, so the read can still be stale if a deposed leader has not noticed yet.

import { once } from "node:events";
import { connect } from "node:net";

/** Without the second one, ZooKeeper ends without a reason. */
const jars = "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar";
const logsWarnings = "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn";
const mainClass = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

/** Clients send no pings. */
const sessionMs = 2e4;

export function zookeeper({ syncsReads = false } = {}) {
	return {
		name: syncsReads ? "zookeeper-sync" : "zookeeper",
		packages: ["zookeeper"],
		debian: 12,
		dataFiles: ["version-2/*"],
		ports: ["election"],
		usualPorts: { client: 2181 },
		files: ({ data, listen, nodes, number }) => ({
			myid: String(number),
			"zoo.cfg": [
				`dataDir=${data}`,
				`clientPort=${portOf(listen.client)}`,
				"tickTime=500",
				// The default is 20 ticks.
				`maxSessionTimeout=${sessionMs}`,
				"initLimit=20",
				"syncLimit=5",
				"admin.enableServer=false",
				...nodes.map(({ peer, election }, i) => `server.${i + 1}=${peer}:${portOf(election)}`)
			].join("\n")
		}),
		start: ({ data }) => [
			"java",
			"-Xmx192m",
			logsWarnings,
			"-cp",
			jars,
			mainClass,
			`${data}/zoo.cfg`
		],
		connect: ({ host, port }, signal) => openSession(host, port, signal),
		disconnect: (socket) => socket.destroy(),
		async read(socket, key) {
			if (syncsReads) await request(socket, operations.sync, text(`/${key}`));
			return (await get(socket, key))?.value;
		},
		async write(socket, key, value) {
			// Each of these requests has no effect when it fails.
			const isAbsent = (await set(socket, key, value)).error === errors.noNode;
			if (isAbsent && !await create(socket, key, value)) await set(socket, key, value);
		},
		async cas(socket, key, from, to) {
			await request(socket, operations.sync, text(`/${key}`));
			const found = await get(socket, key);
			if (found?.value !== String(from)) return false;
			const { error } = await set(socket, key, to, found.version);
			if (error === errors.badVersion) throw new Error("another client changed the value");
			return true;
		},
		objects: { kv: kvCalls(syncsReads) },
		definite: ["another client"]
	};
}

/** A version counts a znode's changes from 0, and restarts when the znode is created again. Watches carry no values, so there are none. */
const kvCalls = (syncsReads) => ({
	async get(socket, { key }) {
		if (syncsReads) await request(socket, operations.sync, text(`/${nameOf(key)}`));
		return get(socket, nameOf(key));
	},
	/** Reads each child separately, so the list is not a snapshot. */
	async list(socket, { key: prefix }) {
		if (syncsReads) await request(socket, operations.sync, text("/"));
		const entries = [];
		for (const name of await children(socket)) {
			const found = name.startsWith(nameOf(prefix)) ? await get(socket, name) : undefined;
			if (found !== undefined) entries.push({
				key: name.replaceAll(".", "/"),
				...found
			});
		}
		return { entries };
	},
	async put(socket, { key, value }) {
		for (;;) {
			const { error, version } = await set(socket, nameOf(key), value);
			if (error === errors.none) return { version };
			if (await create(socket, nameOf(key), value)) return { version: 0 };
		}
	},
	create: async (socket, { key, value }) => await create(socket, nameOf(key), value) && { version: 0 },
	async update(socket, { key, value: { value, ifVersion } }) {
		const { error, version } = await set(socket, nameOf(key), value, ifVersion);
		return error === errors.none && { version };
	},
	delete: async (socket, { key }) => (await request(socket, operations.delete, text(`/${nameOf(key)}`), int(-1))).error === errors.none
});

/** A slash would need a parent node. */
function nameOf(key) {
	return key.replaceAll("/", ".");
}

export default zookeeper();

const operations = {
	create: 1,
	delete: 2,
	getData: 4,
	setData: 5,
	getChildren: 8,
	sync: 9
};

const errors = {
	none: 0,
	noNode: -101,
	badVersion: -103,
	nodeExists: -110
};

async function openSession(host, port, signal) {
	const socket = connect({
		host,
		port,
		signal
	});
	socket.on("error", () => {});
	// With a lasting listener, later ones are called for new bytes only, not at once for half a message.
	socket.on("readable", () => {});
	await once(socket, "connect", { signal });
	// Version, last transaction, timeout, session, password, read-only.
	send(socket, int(0), long(0), int(sessionMs), long(0), text("\0".repeat(16)), Buffer.of(0));
	const reply = await receive(socket);
	if (reply.readInt32BE(4) <= 0) throw new Error("the server refused the session");
	return socket;
}

async function get(socket, key) {
	const { error, body } = await request(socket, operations.getData, text(`/${key}`), Buffer.of(0));
	if (error === errors.noNode) return undefined;
	const length = body.readInt32BE(0);
	// The version comes after the data and four 64-bit fields.
	return {
		value: body.toString("utf8", 4, 4 + length),
		version: body.readInt32BE(4 + length + 32)
	};
}

/** The names of the root's children. */
async function children(socket) {
	const { body } = await request(socket, operations.getChildren, text("/"), Buffer.of(0));
	let offset = 4;
	return Array.from({ length: body.readInt32BE(0) }, () => {
		const start = offset + 4;
		offset = start + body.readInt32BE(offset);
		return body.toString("utf8", start, offset);
	});
}

async function set(socket, key, value, ifVersion = -1) {
	const { error, body } = await request(socket, operations.setData, text(`/${key}`), text(String(value)), int(ifVersion));
	return error === errors.none ? {
		error,
		version: body.readInt32BE(32)
	} : { error };
}

/** False if the node exists. */
async function create(socket, key, value) {
	const anyone = [
		int(1),
		int(31),
		text("world"),
		text("anyone")
	];
	const node = [
		text(`/${key}`),
		text(String(value)),
		...anyone,
		int(0)
	];
	return (await request(socket, operations.create, ...node)).error === errors.none;
}

/** Throws for errors that the functions above do not expect. */
async function request(socket, operation, ...body) {
	send(socket, int(1), int(operation), ...body);
	const reply = await receive(socket);
	const error = reply.readInt32BE(12);
	if (!Object.values(errors).includes(error)) throw new Error(`ZooKeeper error ${error}`);
	return {
		error,
		body: reply.subarray(16)
	};
}

/** The next message, without its length. */
async function receive(socket) {
	return take(socket, (await take(socket, 4)).readInt32BE(0));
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

function send(socket, ...parts) {
	const body = Buffer.concat(parts);
	socket.write(Buffer.concat([int(body.length), body]));
}

function int(value) {
	const bytes = Buffer.alloc(4);
	bytes.writeInt32BE(value);
	return bytes;
}

function long(value) {
	return Buffer.concat([int(0), int(value)]);
}

function text(value) {
	return Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
}

function portOf(address = "") {
	return address.slice(address.lastIndexOf(":") + 1);
}
