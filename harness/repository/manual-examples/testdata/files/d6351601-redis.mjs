/** `everysec` loses the writes of the last second in a power failure. */
export function redis({ fsync = "always" } = {}) {
	return {
		name: fsync === "always" ? "redis" : "redis-everysec",
		packages: ["redis-server", "redis-sentinel"],
		debian: 12,
		usualPorts: { client: 6379 },
		dataFiles: ["**/*.aof"],
		start({ data, listen }) {
			const [host = "", port = ""] = listen.client.split(":");
			const files = [
				"--dir",
				data,
				"--appendonly",
				"yes",
				"--appendfsync",
				fsync,
				"--save",
				""
			];
			return [
				"redis-server",
				"--bind",
				host,
				"--port",
				port,
				"--protected-mode",
				"no",
				...files
			];
		},
		async connect({ host, port }, signal) {
			const { Redis: Client } = await import("ioredis");
			// A call must be a single attempt.
			const client = new Client({
				host,
				port,
				lazyConnect: true,
				retryStrategy: () => null
			});
			client.on("error", () => {});
			signal.addEventListener("abort", () => client.disconnect());
			await client.connect();
			return client;
		},
		disconnect: (client) => client.disconnect(),
		read: (client, key) => client.get(key),
		write: (client, key, value) => client.set(key, value),
		cas: async (client, key, from, to) => await client.eval(swap, 1, key, from, to) === 1,
		objects: {
			set: {
				add: (client, { key, value }) => client.sadd(key, value),
				read: async (client, { key }) => (await client.smembers(key)).map(Number)
			},
			append: { txn: (client, { value }) => transact(client, value, "lrange", "rpush") },
			wr: { txn: (client, { value }) => transact(client, value, "get", "set") }
		},
		// With these words Redis refuses a command before it runs.
		definite: [/^(?:READONLY|LOADING|MISCONF|OOM|BUSY|NOAUTH|NOPERM)/]
	};
}

export default redis();

/** Redis runs a script without others between its commands. */
const swap = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
redis.call('set', KEYS[1], ARGV[2])
return 1`;

/**
* Runs a block of commands between MULTI and EXEC; the server runs the blocks one after another. Returns the operations with the values
* that were read.
*/
async function transact(client, operations, read, write) {
	const whole = read === "lrange" ? [0, -1] : [];
	const commands = operations.map(([f, key, value]) => f === "r" ? [
		read,
		key,
		...whole
	] : [
		write,
		key,
		value
	]);
	const replies = await client.multi(commands).exec();
	return operations.map(([f, key, value], i) => {
		const [error, found] = replies?.[i] ?? [new Error("the server did not execute the transaction")];
		// The other commands of the block have run.
		if (error !== null) throw new Error(`in a transaction: ${error.message}`);
		if (f !== "r") return [
			f,
			key,
			value
		];
		return [
			f,
			key,
			Array.isArray(found) ? found.map(Number) : found === null ? null : Number(found)
		];
	});
}
