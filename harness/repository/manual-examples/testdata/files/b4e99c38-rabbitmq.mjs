const server = "/usr/lib/rabbitmq/bin/rabbitmq-server";
const authorization = `Basic ${Buffer.from("guest:guest").toString("base64")}`;

export function rabbitmq({ isQuorum = false } = {}) {
	return {
		name: isQuorum ? "rabbitmq-quorum" : "rabbitmq",
		packages: ["rabbitmq-server"],
		debian: 12,
		dataFiles: ["mnesia/**"],
		ports: ["amqp", "epmd"],
		usualPorts: { client: 15672 },
		files: ({ listen, nodes }) => ({
			".erlang.cookie": "faultline",
			plugins: "[rabbitmq_management].",
			"rabbitmq.conf": [
				`management.tcp.port = ${portOf(listen.client)}`,
				`listeners.tcp.default = ${portOf(listen.amqp)}`,
				"loopback_users = none",
				// Seconds until a node notices that it is cut off; the default is a minute.
				"net_ticktime = 5",
				"cluster_partition_handling = autoheal",
				"cluster_formation.peer_discovery_backend = classic_config",
				...nodes.map((node, i) => `cluster_formation.classic_config.nodes.${i + 1} = ${nameOf(node)}`),
				""
			].join("\n")
		}),
		setUp: ({ run, data }) => run([
			"chmod",
			"400",
			`${data}/.erlang.cookie`
		]),
		start: ({ data, listen, nodes, number }) => [
			"env",
			`HOME=${data}`,
			"RABBITMQ_USE_LONGNAME=true",
			`RABBITMQ_NODENAME=${nameOf(nodes[number - 1])}`,
			`RABBITMQ_DIST_PORT=${portOf(listen.peer)}`,
			`ERL_EPMD_PORT=${portOf(listen.epmd)}`,
			`RABBITMQ_CONFIG_FILE=${data}/rabbitmq.conf`,
			`RABBITMQ_ENABLED_PLUGINS_FILE=${data}/plugins`,
			`RABBITMQ_MNESIA_BASE=${data}/mnesia`,
			`RABBITMQ_LOG_BASE=${data}/log`,
			"RABBITMQ_LOGS=-",
			// Otherwise idle Erlang schedulers spin, which takes CPU time from the other nodes.
			"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=+sbwt none +sbwtdcpu none +sbwtdio none",
			server
		],
		async prepare({ url }, signal) {
			if (isQuorum) return;
			const { rabbitmq_version: version } = await request(url, "GET", "overview", undefined, signal);
			if (Number.parseInt(version, 10) >= 4) {
				const reason = "no longer has mirrored queues; use --system rabbitmq-quorum to test its quorum queues";
				throw Object.assign(new Error(`RabbitMQ ${version} ${reason}`), { definite: true });
			}
			const definition = {
				"ha-mode": "all",
				"ha-sync-mode": "automatic"
			};
			await request(url, "PUT", "policies/%2F/mirrored", {
				pattern: ".*",
				definition
			}, signal);
		},
		async isComplete({ url, nodes }, signal) {
			const known = await request(url, "GET", "nodes", undefined, signal);
			return known.filter(({ running }) => running).length === nodes.length;
		},
		connect: ({ url }) => ({
			url,
			queues: new Set()
		}),
		objects: { queue: {
			async enqueue(connection, { key, value }, signal) {
				await declare(connection, key, isQuorum, signal);
				const message = {
					routing_key: key,
					payload: String(value),
					payload_encoding: "string"
				};
				const properties = { delivery_mode: 2 };
				const path = "exchanges/%2F/amq.default/publish";
				const reply = await request(connection.url, "POST", path, {
					...message,
					properties
				}, signal);
				if (!reply.routed) throw new Error("no queue accepted the message");
			},
			async dequeue(connection, { key }, signal) {
				await declare(connection, key, isQuorum, signal);
				const one = {
					count: 1,
					ackmode: "ack_requeue_false",
					encoding: "auto"
				};
				const reply = await request(connection.url, "POST", `queues/%2F/${key}/get`, one, signal);
				return reply[0]?.payload;
			}
		} },
		definite: ["no queue accepted the message", "not declared"]
	};
}

export default rabbitmq();

async function declare(connection, key, isQuorum, signal) {
	if (connection.queues.has(key)) return;
	const queue = {
		durable: true,
		arguments: { "x-queue-type": isQuorum ? "quorum" : "classic" }
	};
	await request(connection.url, "PUT", `queues/%2F/${key}`, queue, signal).catch((error) => {
		throw new Error(`not declared: ${String(error)}`, { cause: error });
	});
	connection.queues.add(key);
}

async function request(url, method, path, body, signal) {
	const headers = {
		authorization,
		"content-type": "application/json"
	};
	const sent = body === undefined ? {} : { body: JSON.stringify(body) };
	const reply = await fetch(`${url}/api/${path}`, {
		method,
		headers,
		signal,
		...sent
	});
	const text = await reply.text();
	if (!reply.ok) throw new Error(`HTTP ${reply.status}: ${text}`);
	return text === "" ? undefined : JSON.parse(text);
}

function nameOf(node) {
	return `rabbit@${node?.client.split(":")[0]}`;
}

function portOf(address = "") {
	return address.slice(address.lastIndexOf(":") + 1);
}
