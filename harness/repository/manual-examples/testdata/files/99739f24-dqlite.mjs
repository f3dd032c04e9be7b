// Registers in dqlite, SQLite replicated with Raft, through the key-value server of its package. The leader answers reads without asking a
// majority, so that a deposed one can answer with old values.

import { once } from "node:events";
import { connect } from "node:net";

export function dqlite() {
	return {
		name: "dqlite",
		packages: ["go-dqlite"],
		debian: 12,
		start({ number, nodes: [first], listen, advertise, data }) {
			const own = [
				"--verbose",
				"--dir",
				data,
				"--api",
				listen.client,
				"--db",
				advertise.peer
			];
			return [
				"dqlite-demo",
				...own,
				...number === 1 ? [] : ["--join", first?.peer ?? ""]
			];
		},
		// The first node has to serve before the others start.
		join() {},
		leads: async (node, signal) => await leaderKnownTo(node, signal) === node.advertise.peer,
		async read({ url }, key, signal) {
			const answer = await textOf(await fetch(`${url}/${key}`, { signal }));
			return answer === "Error: sql: no rows in result set" ? undefined : successful(answer);
		},
		async write({ url }, key, value, signal) {
			successful(await textOf(await fetch(`${url}/${key}`, {
				method: "PUT",
				body: String(value),
				signal
			})));
		}
	};
}

export default dqlite();

async function textOf(reply) {
	return (await reply.text()).trim();
}

/** The status is 200 for errors too. */
function successful(answer) {
	if (answer.startsWith("Error")) throw new Error(answer);
	return answer;
}

/** By dqlite's own protocol: words of 8 bytes, the lowest byte first. */
async function leaderKnownTo({ ports }, signal) {
	const [host = "", port] = ports.peer.split(":");
	const socket = connect({
		host,
		port: Number(port),
		signal
	});
	try {
		// The version of the protocol; the header of a request for the leader, with a body of one word; the body.
		socket.write(Buffer.from(new BigUint64Array([
			1n,
			1n,
			0n
		]).buffer));
		const [reply] = await once(socket, "data", { signal });
		// After the header and the number of the leader.
		return reply.toString("utf8", 16).split("\0")[0];
	} finally {
		socket.destroy();
	}
}
