/** The HTTP interface of a real server: a key-value store, for `curl` and for programs. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import { isFromHere } from './from-here.ts';
import type { KeyRequest } from './key-service.ts';
import type { Reply } from './requests.ts';

/** The server behind the interface. */
export interface ApiTarget {
  ask(request: KeyRequest): Promise<Reply>;
  status(): Json;
  /** The address of another server, such as `http://127.0.0.1:8001`. */
  addressOf(server: ServerId): string | undefined;
}

/** The longest value, in bytes. */
const VALUE_MAX = 1_000_000;

const USAGE = 'Use GET, PUT, POST or DELETE /kv/<key>, or GET /status.';

/** An invalid request. The message says what is wrong. */
class BadRequest extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function createApi(target: ApiTarget): Server {
  return createServer((request, response) => {
    respond(target, request, response).catch((error: unknown) => {
      if (error instanceof BadRequest) send(response, error.status, error.message);
      else if (request.errored === null) throw error; // Otherwise the client has hung up.
    });
  });
}

async function respond(
  target: ApiTarget,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (!isFromHere(request)) throw new BadRequest(403, 'This server is only for this machine.');
  const path = request.url ?? '';
  if (path === '/status') {
    send(response, 200, target.status());
    return;
  }
  const asked = await readRequest(request);
  const reply = await target.ask(asked);
  if (reply.status !== 307) {
    // A plain write has no result, but `null` would look like a failure.
    const isWritten = reply.status === 200 && asked.operation.type === 'put';
    send(response, reply.status, isWritten ? 'OK' : reply.body);
    return;
  }
  const address = target.addressOf(reply.leader);
  if (address === undefined) {
    send(response, 503, 'Not done: the leader has no address yet. Ask again.');
    return;
  }
  response.setHeader('location', `${address}${path}`);
  send(response, 307, `${reply.leader} leads: ${address}. To go there, use curl -L.`);
}

function send(response: ServerResponse, status: number, body: Json): void {
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(`${JSON.stringify(body)}\n`);
}

async function readRequest(request: IncomingMessage): Promise<KeyRequest> {
  const [, name, query = ''] = /^\/kv\/([^/?]+)(?:\?(.*))?$/.exec(request.url ?? '') ?? [];
  if (name === undefined) throw new BadRequest(404, USAGE);
  const key = decoded(name);
  const value = await readValue(request);
  return { operation: operationOf(request.method, key, value, query), session: sessionOf(request) };
}

function operationOf(
  method: string | undefined,
  key: string,
  value: string,
  query: string,
): KeyRequest['operation'] {
  switch (method) {
    case 'GET':
      return { type: 'get', key };
    case 'DELETE':
      return { type: 'delete', key };
    case 'POST':
      return { type: 'append', key, value };
    case 'PUT': {
      const conditions = new URLSearchParams(query);
      const was = conditions.get('was');
      if (was === null && !conditions.has('new')) return { type: 'put', key, value };
      return { type: 'cas', key, expected: was, value };
    }
    default:
      throw new BadRequest(405, USAGE);
  }
}

/** A client that repeats a request sends the same two headers again. */
function sessionOf({ headers }: IncomingMessage): KeyRequest['session'] {
  const { 'x-client': client, 'x-request': number } = headers;
  if (client === undefined && number === undefined) return null;
  const request = Number(number);
  if (typeof client !== 'string' || !Number.isSafeInteger(request) || request < 1) {
    throw new BadRequest(400, 'x-client must be a name, and x-request a positive integer.');
  }
  return { client, request };
}

async function readValue(request: IncomingMessage): Promise<string> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    parts.push(part);
    size += part.length;
    if (size > VALUE_MAX) throw new BadRequest(413, `The value exceeds ${VALUE_MAX} bytes.`);
  }
  return Buffer.concat(parts).toString('utf8');
}

function decoded(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    throw new BadRequest(400, 'The key has an invalid escape sequence.');
  }
}
