// kv-store.mjs
const post = ({ url }, call, signal) => fetch(url, { method: 'POST', body: JSON.stringify(call), signal });
const request = async (node, call, signal) => (await post(node, call, signal)).json();

async function* watch(node, call, signal) {
  const { body } = await post(node, call, signal);
  let incomplete = '';
  for await (const chunk of body ?? []) {
    const lines = (incomplete + Buffer.from(chunk)).split('\n');
    incomplete = lines.pop() ?? '';
    for (const line of lines) yield JSON.parse(line);
  }
}

export default {
  name: 'my-kv',
  settings: { replay: [false, true] },
  start: ({ listen, settings }) =>
    [process.execPath, `${import.meta.dirname}/kv-server.mjs`, listen.client, `${settings.replay}`],
  objects: { kv: { get: request, put: request, watch } },
};
