export const actions = { ping: ({ url }) => fetch(`${url}/`).then((reply) => reply.text()) };
