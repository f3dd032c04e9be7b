// Registers, sets, locks, transactions and the key-value API of etcd. Its JSON gateway has keys and values in base64, and leaves out what is empty or false.

import { createHash } from "node:crypto";

/** By default a request may have 1.5 MiB, and a cas holds two values. */
const maxValueBytes = 7e5;

export function etcd({ name: system = "etcd", objects: used, serializable = false, expires = true, comparesReads = true, snapshotCount = 100 } = {}) {
	/** The output of `etcd --version` on each node. */
	const versions = new Map();
	/** The names of the members when each node was last added. It refuses to start with any others. */
	const membersAtJoin = new Map();
	/** The nodes that may have been removed. These close their database before their port, so reading it for a hash can crash them. */
	const leaving = new Set();
	const lock = lockCalls(expires);
	const txn = transactionCall(comparesReads);
	const objects = {
		register: registerCalls(serializable),
		set: setCalls(serializable),
		kv: kvCalls(serializable),
		lock,
		fencing: {
			...lock,
			put: putWithToken
		},
		append: { txn },
		wr: { txn }
	};
	return {
		name: system,
		packages: ["etcd-server"],
		debian: 12,
		usualPorts: {
			client: 2379,
			peer: 2380
		},
		dataFiles: ["etcd/member/wal/*.wal", "etcd/member/snap/*"],
		// On a full disk, etcd ends itself with a panic, which is safe.
		neverLogged: [/^panic: (?!failed to save snapshot)|"level":"panic"(?!.*no space left on device)/],
		settings: { snapshotEntries: [
			snapshotCount,
			10,
			1e4
		] },
		async setUp({ name, run }) {
			leaving.delete(name);
			// A missing binary is reported by the start.
			versions.set(name, await run(["etcd", "--version"]).catch(() => ""));
		},
		start: ({ name, data, listen, advertise, allNodes, rejoins, settings }) => [
			// Makes a member that was away catch up from a snapshot.
			`${catchUpVariable(versions.get(name))}=${settings["snapshotEntries"]}`,
			"etcd",
			`--name=${name}`,
			`--data-dir=${data}/etcd`,
			`--listen-client-urls=http://${listen.client}`,
			`--advertise-client-urls=http://${advertise.client}`,
			`--listen-peer-urls=http://${listen.peer}`,
			`--initial-advertise-peer-urls=http://${advertise.peer}`,
			`--initial-cluster=${initialCluster(allNodes, rejoins ? membersAtJoin.get(name) : undefined)}`,
			...rejoins ? ["--initial-cluster-state=existing"] : [],
			// Otherwise etcd refuses membership changes during a fault, and for five seconds after it.
			"--strict-reconfig-check=false",
			`--snapshot-count=${settings["snapshotEntries"]}`,
			"--logger=zap",
			"--log-outputs=stderr"
		],
		isComplete: async ({ url }, signal) => (await fetch(`${url}/health`, { signal })).ok,
		leads: async ({ url }, signal) => (await raftStatus(url, signal)).raftState === "StateLeader",
		status: ({ name, url }, signal) => status(url, !leaving.has(name), signal),
		members: voterNames,
		leave(node, signal) {
			leaving.add(node.name);
			return removeMember(node, signal);
		},
		async rejoin(node, signal) {
			const members = await addLearner(node, signal);
			membersAtJoin.set(node.name, members);
			for (const name of members) leaving.delete(name);
		},
		finishRejoin: promoteLearner,
		objects: Object.fromEntries(Object.entries(objects).filter(([object]) => used?.includes(object) ?? true)),
		...(used?.includes("register") ?? true) && {
			delete: true,
			maxValueBytes
		},
		// With these words etcd refuses a request before it proposes it.
		definite: [
			"ECONNREFUSED",
			"is too large",
			"too many",
			"duplicate key",
			"not supported for learner"
		]
	};
}

/**
* etcd 3.6 renamed the setting and refuses to start if both names are set. A variable is used because versions that have neither
* name (3.4, early 3.5) ignore an unknown variable, but reject an unknown flag.
*/
function catchUpVariable(version = "") {
	const isBefore36 = /etcd Version: v?3\.[0-5]\./.test(version);
	return isBefore36 ? "ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES" : "ETCD_SNAPSHOT_CATCHUP_ENTRIES";
}

function initialCluster(nodes, members) {
	return nodes.filter(({ name }) => members?.includes(name) ?? true).map(({ name, peer }) => `${name}=http://${peer}`).join(",");
}

/**
* From the debug variables. The maintenance API has the term of the last applied entry, not the current one, and its status request
* crashes a member that has just been removed.
*/
async function raftStatus(url, signal) {
	const variables = await (await fetch(`${url}/debug/vars`, { signal })).text();
	return JSON.parse(/^"raft\.status": (\{.*\}),?$/m.exec(variables)?.[1] ?? "{}");
}

async function status(url, hasHash, signal) {
	const [raft, hash] = await Promise.all([raftStatus(url, signal), hasHash && hashState(url, signal)]);
	// Until a removed member exits, it reports zeros.
	if (raft.id === "0") throw new Error("Raft has stopped");
	return {
		term: raft.term,
		role: raft.raftState?.replace("State", ""),
		commitIndex: raft.commit,
		appliedIndex: raft.applied,
		...hash
	};
}

/** Covers the number of keys and the latest ones, because the gateway of 3.4 cannot hash a revision. */
async function hashState(url, signal) {
	const latest = {
		key: base64("\0"),
		range_end: base64("\0"),
		sort_target: "MOD",
		sort_order: "DESCEND",
		limit: 20
	};
	const { header, count, kvs } = await ask(url, "kv/range", {
		...latest,
		serializable: true
	}, signal);
	const hash = createHash("sha256").update(JSON.stringify([count, kvs]));
	return {
		hash: hash.digest("hex").slice(0, 12),
		hashAt: header.revision
	};
}

/** A leader drops a membership change while another is pending, and the request would then wait forever. */
const deadline = { "Grpc-Timeout": "2S" };
async function voterNames(node, signal) {
	const members = await listMembers(node.url, signal);
	return members.filter(({ isLearner }) => !isLearner).map((member) => nameOf(member, node));
}

async function removeMember(node, signal) {
	const { url, member } = await findMember(node, signal);
	await ask(url, "cluster/member/remove", { ID: member.ID }, signal, deadline);
}

/** Returns the names of all members. A learner does not count toward the quorum, and etcd admits one at a time. */
async function addLearner(node, signal) {
	const url = await currentPeer(node, signal);
	const learner = {
		peerURLs: [`http://${node.advertise.peer}`],
		isLearner: true
	};
	const { members = [] } = await ask(url, "cluster/member/add", learner, signal, deadline);
	// The new process exits if the peer that it asks for the members has not applied the change.
	await Promise.allSettled(otherUrls(node).map((other) => awaitCurrent(other, signal)));
	signal.throwIfAborted();
	return members.map((member) => nameOf(member, node));
}

/** etcd refuses until the learner has caught up. */
async function promoteLearner(node, signal) {
	const { url, member } = await findMember(node, signal);
	if (member.isLearner) await ask(url, "cluster/member/promote", { ID: member.ID }, signal, deadline);
}

/** The node's entry in the list of the first peer that has one, and that peer's URL. */
async function findMember(node, signal) {
	let cause;
	for (const { client } of node.peers) {
		const { url } = node.reach(client);
		try {
			const member = (await listMembers(url, signal)).find((each) => nameOf(each, node) === node.name);
			if (member !== undefined) return {
				url,
				member
			};
		} catch (error) {
			cause = error;
		}
	}
	throw new Error(`no peer lists ${node.name} as a member`, { cause });
}

/** The URL of a peer that reaches a quorum. */
function currentPeer(node, signal) {
	return Promise.any(otherUrls(node).map((url) => awaitCurrent(url, signal).then(() => url)));
}

/** A linearizable read returns once the member has applied all committed entries. */
async function awaitCurrent(url, signal) {
	await ask(url, "kv/range", { key: base64("\0") }, signal, deadline);
}

/** Unlike `peers`, this includes a node that is joining at the same time. */
function otherUrls({ name, allNodes, reach }) {
	return allNodes.filter((other) => other.name !== name).map(({ client }) => reach(client).url);
}

/** The member's own list, which may be outdated. */
async function listMembers(url, signal) {
	return (await ask(url, "cluster/member/list", {}, signal)).members ?? [];
}

/** A member has no name until it has started. */
function nameOf({ ID, name, peerURLs }, node) {
	return name ?? node.allNodes.find(({ peer }) => peerURLs.includes(`http://${peer}`))?.name ?? ID;
}

const registerCalls = (serializable) => ({
	async read({ url }, { key }, signal) {
		const { kvs = [] } = await ask(url, "kv/range", {
			key: base64(key),
			serializable
		}, signal);
		return kvs.map(valueOf)[0];
	},
	write: ({ url }, { key, value }, signal) => ask(url, "kv/put", {
		key: base64(key),
		value: encoded(value)
	}, signal),
	async cas({ url }, { key, value: [from, to] }, signal) {
		const isFrom = {
			key: base64(key),
			target: "VALUE",
			value: encoded(from)
		};
		const change = { requestPut: {
			key: base64(key),
			value: encoded(to)
		} };
		return (await transact(url, [isFrom], [change], signal)).succeeded === true;
	},
	async delete({ url }, { key }, signal) {
		await ask(url, "kv/deleterange", { key: base64(key) }, signal);
	}
});

/** Each element is a key below the key of the set, so that one range reads all at one revision. */
const setCalls = (serializable) => ({
	add: ({ url }, { key, value }, signal) => ask(url, "kv/put", {
		key: base64(`${key}\0${JSON.stringify(value)}`),
		value: encoded(value)
	}, signal),
	async read({ url }, { key }, signal) {
		const range = {
			key: base64(`${key}\0`),
			range_end: base64(`${key}\u0001`),
			serializable
		};
		return ((await ask(url, "kv/range", range, signal)).kvs ?? []).map(valueOf);
	}
});

const kvCalls = (serializable) => ({
	async get({ url }, { key }, signal) {
		const { kvs: [found] = [], header } = await ask(url, "kv/range", {
			key: base64(key),
			serializable
		}, signal);
		return {
			...found && entryOf(found),
			key: undefined,
			revision: header.revision
		};
	},
	async list({ url }, { key }, signal) {
		const { kvs = [], header } = await ask(url, "kv/range", {
			...prefixRange(key),
			serializable
		}, signal);
		return {
			entries: kvs.map(entryOf),
			revision: header.revision
		};
	},
	put: async ({ url }, { key, value }, signal) => (await ask(url, "kv/put", {
		key: base64(key),
		value: encoded(value)
	}, signal)).header,
	create: ({ url }, { key, value }, signal) => putIfAt(url, {
		key,
		value,
		revision: 0
	}, signal),
	update: ({ url }, { key, value: { value, ifVersion } }, signal) => putIfAt(url, {
		key,
		value,
		revision: ifVersion
	}, signal),
	async delete({ url }, { key }, signal) {
		const { deleted = 0, header } = await ask(url, "kv/deleterange", { key: base64(key) }, signal);
		return {
			deleted,
			revision: header.revision
		};
	},
	async batch({ url }, { key: prefix, value: values }, signal) {
		const puts = Object.entries(values).map(([name, value]) => ({ requestPut: {
			key: base64(prefix + name),
			value: encoded(value)
		} }));
		return (await transact(url, [], puts, signal)).header;
	},
	compact: ({ url }, { value: revision }, signal) => ask(url, "kv/compaction", { revision }, signal),
	watch
});

/** An absent key is at revision 0. */
async function putIfAt(url, { key, value, revision }, signal) {
	const isAt = {
		key: base64(key),
		target: "MOD",
		mod_revision: revision
	};
	const change = { requestPut: {
		key: base64(key),
		value: encoded(value)
	} };
	const { succeeded, header } = await transact(url, [isAt], [change], signal);
	return succeeded === true && header;
}

/** The gateway reads a request from each line of the body, and answers with a line for each response. */
async function* watch({ url }, { key, value: { from, progress } }, signal) {
	const create = { create_request: {
		...prefixRange(key),
		start_revision: from
	} };
	const requests = progress ? [create, { progress_request: {} }] : [create];
	const body = requests.map((request) => JSON.stringify(request)).join("\n");
	const reply = await fetch(`${url}/v3/watch`, {
		method: "POST",
		body,
		signal
	});
	let rest = "";
	for await (const chunk of reply.body ?? []) {
		const lines = (rest + Buffer.from(chunk).toString()).split("\n");
		rest = lines.pop() ?? "";
		for (const line of lines) yield watchResponse(line);
	}
}

function watchResponse(line) {
	const { result } = JSON.parse(line);
	if (result?.compact_revision !== undefined) return { compacted: result.compact_revision };
	if (result === undefined || result.canceled) throw new Error(line);
	if (result.created) return { started: result.header.revision };
	if (result.events === undefined) return { progress: result.header.revision };
	const events = result.events.map(({ type, kv }) => ({
		key: decoded(kv.key),
		revision: kv.mod_revision,
		...type !== "DELETE" && { value: valueOf(kv) }
	}));
	return { events };
}

function prefixRange(prefix) {
	return {
		key: base64(prefix),
		range_end: base64(`${prefix}\u007f`)
	};
}

function entryOf(entry) {
	return {
		key: decoded(entry.key),
		value: valueOf(entry),
		version: Number(entry.mod_revision)
	};
}

const leaseSeconds = 2;
const lockCalls = (expires) => ({
	async acquire({ url }, { key, value }, signal) {
		const lease = expires ? await grantLease(url, signal) : "0";
		const isFree = {
			key: base64(key),
			target: "CREATE",
			create_revision: "0"
		};
		const take = { requestPut: {
			key: base64(key),
			value: base64(value),
			lease
		} };
		const { succeeded, header } = await transact(url, [isFree], [take], signal);
		return succeeded === true && Number(header.revision);
	},
	async release({ url }, { key, value }, signal) {
		const isOwn = {
			key: base64(key),
			target: "VALUE",
			value: base64(value)
		};
		const give = { requestDeleteRange: { key: base64(key) } };
		return (await transact(url, [isOwn], [give], signal)).succeeded === true;
	}
});

async function grantLease(url, signal) {
	try {
		return (await ask(url, "lease/grant", { TTL: leaseSeconds }, signal)).ID;
	} catch (cause) {
		// Without a lease the lock is not taken.
		throw Object.assign(new Error("no lease", { cause }), { definite: true });
	}
}

/** The revision in which the lock was taken is the fencing token: the write takes place only while the lock is still of that revision. */
async function putWithToken({ url }, { key, value: token }, signal) {
	const isHeld = {
		key: base64(key),
		target: "CREATE",
		create_revision: String(token)
	};
	const change = { requestPut: {
		key: base64(`${key}/protected`),
		value: encoded(token)
	} };
	return (await transact(url, [isHeld], [change], signal)).succeeded === true;
}

/** Reads a snapshot, and writes only if the keys have not changed since then. */
const transactionCall = (comparesReads) => async ({ url }, { value }, signal) => {
	const operations = value;
	const keys = [...new Set(operations.map(([, key]) => key))];
	const reads = keys.map((key) => ({ requestRange: { key: base64(String(key)) } }));
	const { responses = [] } = await transact(url, [], reads, signal);
	const before = new Map(keys.map((key, i) => [key, responses[i]?.response_range.kvs?.[0]]));
	const now = new Map([...before].map(([key, entry]) => [key, entry && valueOf(entry)]));
	const written = new Set();
	const results = operations.map(([f, key, element]) => {
		if (f === "r") return [
			f,
			key,
			now.get(key) ?? null
		];
		now.set(key, f === "append" ? [...now.get(key) ?? [], element] : element);
		written.add(key);
		return [
			f,
			key,
			element
		];
	});
	if (written.size === 0) return results;
	const compared = keys.filter((key) => comparesReads || written.has(key));
	const areUnchanged = compared.map((key) => ({
		key: base64(String(key)),
		target: "MOD",
		mod_revision: before.get(key)?.mod_revision ?? "0"
	}));
	const changes = [...written].map((key) => ({ requestPut: {
		key: base64(String(key)),
		value: encoded(now.get(key))
	} }));
	const { succeeded } = await transact(url, areUnchanged, changes, signal);
	if (succeeded !== true) throw Object.assign(new Error("a key has changed"), { definite: true });
	return results;
};

/** Executes all requests if all keys are as they are compared. */
function transact(url, compare, success, signal) {
	return ask(url, "kv/txn", {
		compare,
		success
	}, signal);
}

async function ask(url, path, body, signal, headers = {}) {
	const reply = await fetch(`${url}/v3/${path}`, {
		method: "POST",
		headers,
		body: JSON.stringify(body),
		signal
	});
	if (!reply.ok) throw new Error(`HTTP ${reply.status}: ${await reply.text()}`);
	return await reply.json();
}

function base64(text) {
	return Buffer.from(text).toString("base64");
}

function decoded(text) {
	return Buffer.from(text, "base64").toString();
}

function encoded(value) {
	return base64(JSON.stringify(value));
}

function valueOf({ value }) {
	return JSON.parse(decoded(value));
}

export default {
	...etcd(),
	raft: true
};
