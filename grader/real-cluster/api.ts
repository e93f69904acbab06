/** The HTTP interface of a real server: a key-value store, for `curl` and for programs. */
import { isUtf8 } from 'node:buffer';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Json, ServerId } from '../../skeleton/contract/index.ts';
import type { Operation } from '../../skeleton/contract/service.ts';
import { isFromHere } from '../base/http/from-here.ts';
import { HttpError } from '../base/http/http-error.ts';

/**
 * Identifies a request by its headers `x-client` and `x-request`: a client's name and a rising number. A client that
 * repeats a named request sends the same two headers again, so that the request is executed only once.
 */
export interface RequestName {
  readonly client: string;
  readonly request: number;
}

export interface KeyRequest {
  readonly operation: Operation;
  /** `null` for a request without these headers. */
  readonly name: RequestName | null;
}

/** The answer to a request, with its HTTP status. */
export type Reply =
  | { readonly status: 200; readonly body: Json }
  /** Another server leads. */
  | { readonly status: 307; readonly leader: ServerId }
  /** The name and the number are those of another operation. */
  | { readonly status: 409; readonly body: string }
  /** The outcome of a named request is lost, and repeating the request does not help. */
  | { readonly status: 410; readonly body: string }
  /** The request was not executed, and never will be. */
  | { readonly status: 503; readonly body: string }
  /** The request may be executed now, later or never. */
  | { readonly status: 504; readonly body: string }
  /** There is no room for the write, and it was not executed. */
  | { readonly status: 507; readonly body: string };

/** The server behind the interface. */
export interface ApiTarget {
  ask(request: KeyRequest): Promise<Reply>;
  status(): Json;
  /** The address of another server, such as `http://127.0.0.1:8001`. */
  addressOf(server: ServerId): string | undefined;
}

/** The longest value, in bytes. */
const VALUE_MAX = 1_000_000;

/** Captures the key and the query of a URL: `x` and `was=1` in `/kv/x?was=1`. */
const KEY_URL = /^\/kv\/([^/?]+)(?:\?(.*))?$/;

/** The headers with which HTTP restricts a write. To ignore one would overwrite more than the client has asked for. */
const RESTRICTIONS = ['if-match', 'if-none-match', 'if-unmodified-since', 'content-range'];

const CONDITIONS = 'Only a PUT takes a condition, and only one: ?was=<old value> or ?new.';
const NOT_UTF8 = 'Not done: the value is not text in UTF-8. Convert it, or encode it in base64.';
const USAGE = 'Use GET, PUT, POST or DELETE /kv/<key>, or GET /status.';

export function createApi(target: ApiTarget): Server {
  return createServer((request, response) => {
    respond(target, request, response).catch((error: unknown) => {
      if (error instanceof HttpError) send(response, error.status, error.message);
      else if (request.errored === null) throw error; // Otherwise the client has hung up.
    });
  });
}

async function respond(
  target: ApiTarget,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // A client can send many requests on one connection without reading the answers. Each waits here until the answers
  // before it have left, so that they do not pile up in memory.
  if (response.socket === null) await once(response, 'socket');
  if (!isFromHere(request)) throw new HttpError(403, 'This server is only for this machine.');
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
  const text = `${JSON.stringify(body)}\n`;
  const length = Buffer.byteLength(text);
  response.writeHead(status, { 'content-type': 'application/json', 'content-length': length });
  response.end(text);
}

async function readRequest(request: IncomingMessage): Promise<KeyRequest> {
  const [, encodedKey, query = ''] = KEY_URL.exec(request.url ?? '') ?? [];
  if (encodedKey === undefined) throw new HttpError(404, USAGE);
  const key = decoded(encodedKey, 'key');
  const operation = operationOf(request.method, key, await readValue(request));
  const restriction = RESTRICTIONS.find((header) => header in request.headers);
  if (restriction !== undefined && operation.type !== 'get') {
    throw new HttpError(400, `Not done: the header ${restriction} is not supported. ${CONDITIONS}`);
  }
  return { operation: withCondition(operation, query), name: nameOf(request) };
}

function operationOf(method: string | undefined, key: string, value: string): Operation {
  switch (method) {
    case 'GET':
      return { type: 'get', key };
    case 'DELETE':
      return { type: 'delete', key };
    case 'POST':
      return { type: 'append', key, value };
    case 'PUT':
      return { type: 'put', key, value };
    default:
      throw new HttpError(405, USAGE);
  }
}

/**
 * Applies the query of a URL. A PUT with `?was=old` writes only if the value is `old`, and a PUT with `?new` only if the
 * key has no value. Both are a compare-and-swap. Any other query is refused, because it may be meant as a condition.
 */
function withCondition(operation: Operation, query: string): Operation {
  if (query === '') return operation;
  const was = /^was=([^&]*)$/.exec(query)?.[1];
  const isNew = /^new(=|=1|=true)?$/.test(query);
  if (operation.type !== 'put' || (was === undefined && !isNew)) {
    throw new HttpError(400, `Not done: ?${query} is not supported here. ${CONDITIONS}`);
  }
  // In a query, a plus sign stands for a space.
  const expected = was === undefined ? null : decoded(was.replaceAll('+', ' '), 'condition');
  return { ...operation, type: 'cas', expected };
}

/** Reads the headers `x-client` and `x-request`. Returns `null` if the request has neither. */
function nameOf({ headers }: IncomingMessage): RequestName | null {
  const { 'x-client': client, 'x-request': number } = headers;
  if (client === undefined && number === undefined) return null;
  const request = Number(number);
  if (typeof client !== 'string' || !Number.isSafeInteger(request) || request < 1) {
    throw new HttpError(400, 'x-client must be a name, and x-request a positive integer.');
  }
  return { client, request };
}

function readValue(request: IncomingMessage): Promise<string> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let size = 0;
    request.on('data', (part: Buffer) => {
      size += part.length;
      if (size <= VALUE_MAX) parts.push(part);
      else reject(new HttpError(413, `The value exceeds ${VALUE_MAX} bytes.`));
    });
    request.on('end', () => {
      const bytes = Buffer.concat(parts);
      if (isUtf8(bytes)) resolve(bytes.toString());
      else reject(new HttpError(400, NOT_UTF8));
    });
    request.on('error', reject);
  });
}

function decoded(encoded: string, part: 'key' | 'condition'): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    throw new HttpError(
      400,
      `The ${part} has an escape sequence that is not UTF-8. Write % as %25.`,
    );
  }
}
