const primaryName = "faultline";

/** The address of the primary that each client is connected to. */
const primaries = new WeakMap();

export function redisSentinel() {
	return {
		name: "redis-sentinel",
		packages: ["redis-server", "redis-sentinel"],
		debian: 12,
		dataFiles: ["**/*.aof"],
		ports: ["sentinel"],
		// Both programs keep their state in these files: the primary and its epoch.
		files({ number, listen, advertise, nodes }) {
			const [primary, ...replicas] = nodes.map(({ client }) => client.replace(":", " "));
			return {
				"redis.conf": [
					...place(listen.client),
					"appendonly yes",
					"save \"\"",
					`replica-announce-ip ${hostOf(advertise.client)}`,
					`replica-announce-port ${portOf(advertise.client)}`,
					"repl-diskless-sync-delay 0",
					number === 1 ? "" : `replicaof ${primary}`
				].join("\n"),
				"sentinel.conf": [
					...place(listen["sentinel"]),
					`sentinel announce-ip ${hostOf(advertise["sentinel"])}`,
					`sentinel announce-port ${portOf(advertise["sentinel"])}`,
					`sentinel monitor ${primaryName} ${primary} ${Math.floor(nodes.length / 2) + 1}`,
					`sentinel down-after-milliseconds ${primaryName} 1500`,
					`sentinel failover-timeout ${primaryName} 5000`,
					`sentinel parallel-syncs ${primaryName} ${nodes.length}`,
					...replicas.map((replica) => `sentinel known-replica ${primaryName} ${replica}`),
					""
				].join("\n")
			};
		},
		start: ({ data }) => [
			"sh",
			"-c",
			bothPrograms,
			"redis-and-sentinel",
			data
		],
		async isComplete({ ports, nodes }, signal) {
			const [role, , , link] = await ask(ports.client, signal, "ROLE");
			if (role !== "master" && link !== "connected") return false;
			const facts = await ask(ports["sentinel"], signal, "SENTINEL", "MASTER", primaryName);
			const replicas = Number(facts[facts.indexOf("num-slaves") + 1]);
			// Throws if the sentinels could not replace a primary.
			await ask(ports["sentinel"], signal, "SENTINEL", "CKQUORUM", primaryName);
			return replicas >= nodes.length - 1;
		},
		leads: async ({ ports }, signal) => (await ask(ports.client, signal, "ROLE"))[0] === "master",
		/** Connects to the primary that the node's sentinel names, as applications do. A failover closes the connection. */
		async connect({ ports, reach }, signal) {
			let primary;
			const client = await open(signal, {
				sentinels: [{
					host: hostOf(ports["sentinel"]),
					port: portOf(ports["sentinel"])
				}],
				name: primaryName,
				natMap(address) {
					primary = address;
					return reach(address);
				},
				failoverDetector: true,
				updateSentinels: false,
				sentinelRetryStrategy: () => null
			});
			primaries.set(client, primary);
			return client;
		},
		answeredBy: (client) => primaries.get(client),
		disconnect: (client) => client.disconnect(),
		read: (client, key) => client.get(key),
		write: (client, key, value) => client.set(key, value),
		cas: async (client, key, from, to) => await client.eval(swap, 1, key, from, to) === 1,
		objects: { set: {
			add: (client, { key, value }) => client.sadd(key, value),
			read: async (client, { key }) => (await client.smembers(key)).map(Number)
		} },
		// With these words Redis refuses a command before it runs.
		definite: [
			"READONLY",
			"LOADING",
			"MASTERDOWN",
			"NOREPLICAS",
			"MISCONF",
			"OOM",
			"BUSY"
		]
	};
}

export default redisSentinel();

/** Redis runs a script without others between its commands. */
const swap = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('set', KEYS[1], ARGV[2])
return 1`;

/** In one process group, so that a kill or a pause hits both, as it would on one machine. */
const bothPrograms = `cd "$1" || exit
version=$(redis-server --version | sed -n 's/.* v=\\([0-9]*\\).*/\\1/p')
since7='--shutdown-timeout 2 --shutdown-on-sigterm force'
[ "$version" -ge 7 ] || since7=
redis-server redis.conf $since7 &
server=$!
redis-sentinel sentinel.conf &
sentinel=$!
# Again and again, since a program that has just been started can miss a signal.
trap 'while kill "$server" 2>/dev/null; do sleep 0.2; done &' TERM INT
while kill -0 "$server" 2>/dev/null; do
  wait "$server"
  status=$?
done
kill -9 "$sentinel"
exit "$status"`;
async function open(signal, options) {
	const { Redis: Client } = await import("ioredis");
	// A call must be a single attempt.
	const client = new Client({
		...options,
		lazyConnect: true,
		retryStrategy: () => null
	});
	client.on("error", () => {});
	signal.addEventListener("abort", () => client.disconnect());
	await client.connect();
	return client;
}

/** Sends one command on a connection of its own. */
async function ask(address, signal, name, ...args) {
	const client = await open(signal, {
		host: hostOf(address),
		port: portOf(address),
		enableReadyCheck: false
	});
	try {
		return await client.call(name, ...args);
	} finally {
		client.disconnect();
	}
}

function place(address) {
	return [
		`bind ${hostOf(address)}`,
		`port ${portOf(address)}`,
		"protected-mode no"
	];
}

function hostOf(address = "") {
	return address.slice(0, address.lastIndexOf(":"));
}

function portOf(address = "") {
	return Number(address.slice(address.lastIndexOf(":") + 1));
}
