// The `image` and `start` members of the adapter that `faultline init --image` writes.

import type { ImageConfig } from '../core/images/image-config.ts';

/** `config` is absent if the image is not on this machine. `image` must be a valid image name. */
export function imageMembers(image: string, config?: ImageConfig): string {
  const hasExecutable = config === undefined || config.entrypoint.length + config.cmd.length > 0;
  const command = config && [...config.entrypoint, ...config.cmd];
  // JSON keeps line breaks in the image's command out of the comment.
  const hint = command?.length
    ? `  // The image's own command is ${JSON.stringify(command).replaceAll(/[\u2028\u2029]/g, ' ')}.\n`
    : '';
  return `  // Runs unmodified. In CI, pass the build under test with --image.
  image: ${/['\\\n]/.test(image) ? JSON.stringify(image) : `'${image}'`},
  // Nodes reach only each other. To let them reach other hosts, add:
  // egress: true,

  // Replace these with your server's arguments, as for \`docker run\`. Leading
  // NAME=value items set environment variables. Addresses are host:port, and
  // \`data\` is a directory that survives a kill.
${hint}  start: ({ listen, peers, data }) => [
${hasExecutable ? '' : "    '/my-store',\n"}    \`--listen=\${listen.client}\`,
    \`--peers=\${peers.map((peer) => peer.client)}\`,
    \`--data=\${data}\`,
  ],
`;
}
