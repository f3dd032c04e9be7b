async function call({ url }, path, signal) {
  const reply = await fetch(`${url}/${path}`, { signal });
  if (!reply.ok) throw new Error(await reply.text());
  return reply.json();
}

export const objects = {
  set: {
    add: (app, { key, value }, signal) => call(app, `${key}/${value}`, signal),
    read: (app, { key }, signal) => call(app, key, signal),
  },
};
