/** An HTTP server for a page in the user's browser. It answers only this machine. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { isFromHere } from '../../base/http/from-here.ts';
import { HttpError } from '../../base/http/http-error.ts';
import { UsageError } from '../command-line.ts';

/** The longest text that a page can send, in characters. */
const BODY_MAX = 10_000_000;

/** The reasons why a port cannot be used, by error code. Windows reserves some ports, and Unix those below 1024. */
const PORT_PROBLEMS: ReadonlyMap<unknown, string> = new Map([
  ['EADDRINUSE', 'is in use. Stop the program that uses it, or name another port with --port.'],
  ['EACCES', 'is reserved on this machine. Name another port with --port.'],
]);

/**
 * Starts a server.
 *
 * @param port - 0 means any free port.
 * @throws UsageError if the port is not free.
 */
export async function startPageServer(
  port: number,
  respond: (request: IncomingMessage, response: ServerResponse) => Promise<void>,
): Promise<Server> {
  const server = createServer((request, response) => {
    if (!isFromHere(request)) {
      answer(response, 403, 'text/plain', 'This page is only for this machine.');
      return;
    }
    respond(request, response).catch((error: unknown) => {
      const status = error instanceof HttpError ? error.status : 500;
      answer(response, status, 'text/plain', error instanceof Error ? error.message : `${error}`);
    });
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject).listen(port, '127.0.0.1', resolve);
  }).catch((error: NodeJS.ErrnoException) => {
    const problem = PORT_PROBLEMS.get(error.code);
    throw problem === undefined ? error : new UsageError(`Port ${port} ${problem}`);
  });
  return server;
}

/** The address for a browser. */
export function addressOf(server: Server): string {
  return addressAt((server.address() as AddressInfo).port);
}

export function addressAt(port: number): string {
  return `http://127.0.0.1:${port}/`;
}

export function answer(
  response: ServerResponse,
  status: number,
  type: string,
  content: string | Uint8Array,
): void {
  response.writeHead(status, {
    // A browser compiles WebAssembly only if its type has no parameters.
    'content-type': typeof content === 'string' ? `${type}; charset=utf-8` : type,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  });
  response.end(content);
}

/** Starts a stream of server-sent events. */
export function openStream(response: ServerResponse): void {
  response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
  response.write('retry: 500\n\n');
}

/** The text that a part of an address stands for. */
export function unescaped(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw new HttpError(400, 'The address has an invalid escape sequence. Write % as %25.');
  }
}

/** The text that a page sends. */
export async function bodyOf(request: IncomingMessage): Promise<string> {
  let text = '';
  for await (const part of request.setEncoding('utf8')) {
    text += part;
    if (text.length > BODY_MAX) throw new HttpError(413, 'The text is too long.');
  }
  return text;
}
