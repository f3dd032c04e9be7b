// Registers, keys with revisions and logs in NATS JetStream. Registers are a key-value bucket as clients make it: any replica answers reads from its own copy.

import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";

const bucket = "KV_registers";
const maxRecords = 20;
const errors = {
	notFound: 10037,
	wrongSequence: 10071,
	concurrentWrite: 10164
};

export function nats() {
	return {
		name: "nats",
		packages: ["nats-server"],
		debian: 12,
		usualPorts: { client: 4222 },
		dataFiles: ["jetstream/**"],
		files: ({ name, data, listen, peers }) => ({ "nats.conf": `
    server_name: ${name}
    listen: "${listen.client}"
    jetstream { store_dir: "${data}" }
    cluster {
      name: faultline
      listen: "${listen.peer}"
      no_advertise: true
      routes: [${peers.map(({ peer }) => `"nats-route://${peer}"`).join(", ")}]
    }` }),
		start: ({ data }) => [
			"nats-server",
			"-c",
			`${data}/nats.conf`
		],
		async prepare({ host, port, nodes }, signal) {
			const connection = await open(host, port, signal);
			const copies = {
				storage: "file",
				num_replicas: Math.min(nodes.length, 5)
			};
			const latest = {
				max_msgs_per_subject: 1,
				allow_direct: true,
				allow_rollup_hdrs: true
			};
			for (const stream of [{
				name: bucket,
				subjects: ["$KV.registers.>"],
				...latest,
				...copies
			}, {
				name: "logs",
				subjects: ["logs.*"],
				...copies
			}]) {
				await request(connection, `$JS.API.STREAM.CREATE.${stream.name}`, JSON.stringify(stream));
			}
			connection.socket.destroy();
		},
		connect: ({ host, port }, signal) => open(host, port, signal),
		disconnect: ({ socket }) => socket.destroy(),
		async read(connection, key) {
			const { headers, body } = await ask(connection, `$JS.API.DIRECT.GET.${bucket}.$KV.registers.${key}`);
			if (headers.startsWith("NATS/1.0 404")) return undefined;
			if (!headers.includes("Nats-Sequence")) throw new Error(`no value: ${headers}`);
			return body;
		},
		write: (connection, key, value) => request(connection, `$KV.registers.${key}`, String(value)),
		async cas(connection, key, from, to) {
			const last = { last_by_subj: `$KV.registers.${key}` };
			const found = await message(connection, bucket, last);
			if (found?.text !== String(from)) return false;
			const expected = `Nats-Expected-Last-Subject-Sequence: ${found.seq}`;
			await request(connection, `$KV.registers.${key}`, String(to), expected);
			return true;
		},
		objects: {
			kv: kvCalls,
			log: {
				send: async (connection, { key, value }) => (await request(connection, `logs.${key}`, String(value))).seq,
				async poll(connection, { key, value }) {
					const records = [];
					for (let seq = Math.max(1, value); records.length < maxRecords;) {
						const next = await message(connection, "logs", {
							seq,
							next_by_subj: `logs.${key}`
						});
						if (next === undefined) break;
						records.push([next.seq, Number(next.text)]);
						seq = next.seq + 1;
					}
					return records;
				}
			}
		},
		// Another client has changed the value, or is changing it (from 2.11 on).
		definite: [errors.wrongSequence, errors.concurrentWrite]
	};
}

/**
* The revision of a write is its sequence number in the bucket's stream. A delete stores an empty message. The bucket keeps only the last
* message of each key, so a watch could miss the others. Gets ask the leader of the stream.
*/
const kvCalls = {
	async get(connection, { key }) {
		const found = await message(connection, bucket, { last_by_subj: subjectOf(key) });
		return found?.text ? {
			value: found.text,
			version: found.seq
		} : undefined;
	},
	put: async (connection, { key, value }) => ({ revision: (await request(connection, subjectOf(key), String(value))).seq }),
	async update(connection, { key, value: { value, ifVersion } }) {
		const expected = `Nats-Expected-Last-Subject-Sequence: ${ifVersion}`;
		return { revision: (await request(connection, subjectOf(key), String(value), expected)).seq };
	},
	delete: async (connection, { key }) => ({ revision: (await request(connection, subjectOf(key), "", "KV-Operation: DEL")).seq })
};

function subjectOf(key) {
	return `$KV.registers.${key}`;
}

export default nats();

async function open(host, port, signal) {
	const socket = connect({
		host,
		port,
		signal
	});
	socket.on("error", () => {});
	// With a lasting listener, later ones are called for new bytes only, not at once for half a message.
	socket.on("readable", () => {});
	await once(socket, "connect", { signal });
	const inbox = `_INBOX.${randomUUID()}`;
	const options = "{\"verbose\":false,\"headers\":true,\"no_responders\":true}";
	socket.write(`CONNECT ${options}\r\nSUB ${inbox} 1\r\nPING\r\n`);
	while (await line(socket) !== "PONG");
	return {
		socket,
		inbox
	};
}

/** A stored message, or `undefined` if there is none. */
async function message(connection, stream, which) {
	const { body } = await ask(connection, `$JS.API.STREAM.MSG.GET.${stream}`, JSON.stringify(which));
	const { error, message: found } = JSON.parse(body);
	if (error?.err_code === errors.notFound) return undefined;
	if (found === undefined) throw failure(error);
	return {
		seq: found.seq,
		text: Buffer.from(found.data ?? "", "base64").toString()
	};
}

/** Throws the error of JetStream. */
async function request(connection, subject, payload, header) {
	const { body } = await ask(connection, subject, payload, header);
	const answer = JSON.parse(body || "{\"error\":{\"description\":\"nobody answers\"}}");
	if (answer.error !== undefined) throw failure(answer.error);
	return answer;
}

function failure(error) {
	return Object.assign(new Error(error?.description ?? "no answer"), { code: error?.err_code });
}

async function ask({ socket, inbox }, subject, payload = "", header) {
	const headers = header === undefined ? "" : `NATS/1.0\r\n${header}\r\n\r\n`;
	const verb = header === undefined ? "PUB" : "HPUB";
	const sizes = header === undefined ? `${payload.length}` : `${headers.length} ${headers.length + payload.length}`;
	socket.write(`${verb} ${subject} ${inbox} ${sizes}\r\n${headers}${payload}\r\n`);
	for (;;) {
		const [kind, ...words] = (await line(socket)).split(" ");
		if (kind === "PING") socket.write("PONG\r\n");
		if (kind === "-ERR") throw new Error(words.join(" "));
		if (kind !== "MSG" && kind !== "HMSG") continue;
		const total = Number(words.at(-1));
		const text = (await take(socket, total + 2)).toString();
		const end = kind === "HMSG" ? Number(words.at(-2)) : 0;
		return {
			headers: text.slice(0, end),
			body: text.slice(end, total)
		};
	}
}

/** The next line, without its end. */
async function line(socket) {
	let text = Buffer.alloc(0);
	for (;;) {
		const end = text.indexOf("\r\n");
		if (end >= 0) {
			if (text.length > end + 2) socket.unshift(text.subarray(end + 2));
			return text.toString("utf8", 0, end);
		}
		text = Buffer.concat([text, await take(socket)]);
	}
}

/** The next bytes: so many, or all that are there. */
async function take(socket, length) {
	for (;;) {
		const bytes = socket.read(length);
		if (bytes !== null && bytes.length === (length ?? bytes.length)) return bytes;
		if (bytes !== null || socket.destroyed || socket.readableEnded) throw new Error("the connection was lost");
		await once(socket, "readable");
	}
}
