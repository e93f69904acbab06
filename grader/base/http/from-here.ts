/** Protects a local server from requests by other websites that are open in the user's browser. */
import type { IncomingMessage } from 'node:http';

/**
 * Returns false for a request from another website. Any page can send a POST to 127.0.0.1, and with DNS rebinding it
 * could also read the responses.
 */
export function isFromHere({ headers: { host, origin }, socket }: IncomingMessage): boolean {
  const here = [`127.0.0.1:${socket.localPort}`, `localhost:${socket.localPort}`];
  return (
    host !== undefined &&
    here.includes(host) &&
    (origin === undefined || here.some((own) => origin === `http://${own}`))
  );
}
