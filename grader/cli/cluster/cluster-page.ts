/** The server for the page that shows a running cluster. */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Operation } from '../../../skeleton/contract/service.ts';
import { HttpError } from '../../real-cluster/http-error.ts';
import type { RealClient } from '../../real-cluster/real-clients.ts';
import type { RealCluster } from '../../real-cluster/real-cluster.ts';
import { viewerFile } from '../../viewer/bundles/viewer-files.ts';
import { answer, bodyOf, openStream, startPageServer, unescaped } from '../servers/page-server.ts';

/** The timeout for a request to the key-value store, in milliseconds. An election takes far less time. */
const ANSWER_MAX_MS = 10_000;
/** The bytes of events that a slow page may leave unread before it is disconnected. */
const UNREAD_MAX = 10_000_000;

/**
 * Serves the page on a free port.
 *
 * @param act - Carries out a command, such as `kill s1`.
 */
export function startClusterPage(
  cluster: RealCluster,
  act: (command: string) => Promise<unknown>,
): Promise<Server> {
  /** The clients without an open operation. They are reused, because a new one needs a log entry for its session. */
  const idle: RealClient[] = [];
  const anyFreePort = 0;
  return startPageServer(anyFreePort, async (request, response) => {
    switch (`${request.method} ${request.url}`) {
      case 'GET /':
        answer(response, 200, 'text/html', await viewerFile('grader/viewer/cluster/cluster.tsx'));
        break;
      case 'GET /events':
        sendEvents(cluster, response);
        break;
      case 'POST /commands':
        await act(await bodyOf(request));
        answer(response, 200, 'text/plain', '');
        break;
      default:
        answer(response, 200, 'application/json', await askStore(cluster, request, idle));
    }
  });
}

/** Sends the newest events and all that follow, as the lines of a trace. */
function sendEvents({ live }: RealCluster, response: ServerResponse): void {
  openStream(response);
  let unreadMax: number | undefined;
  const stopWatching = live.watch((lines) => {
    const text = lines.map((line) => `data: ${JSON.stringify(line)}\n`).join('');
    // The first batch has the servers' whole logs, and can be large. So its size is added to the limit.
    unreadMax ??= text.length + UNREAD_MAX;
    // A page that lost its connection reconnects and continues with the newest events.
    if (response.writableLength > unreadMax) response.destroy();
    else response.write(`${text}\n`);
  });
  response.on('close', stopWatching);
}

/** Writes or reads a key, and returns the answer as JSON. */
async function askStore(
  cluster: RealCluster,
  request: IncomingMessage,
  idle: RealClient[],
): Promise<string> {
  const operation = await operationOf(request);
  const client = idle.pop() ?? cluster.openClient();
  // Closing the client ends its call without an answer.
  const timer = setTimeout(() => client.close(), ANSWER_MAX_MS);
  const found = await client.call(operation);
  clearTimeout(timer);
  if (found === undefined) {
    client.close();
    throw new HttpError(504, 'No answer. Is there a leader with a majority?');
  }
  idle.push(client);
  return JSON.stringify(found);
}

async function operationOf(request: IncomingMessage): Promise<Operation> {
  // The address of a key is `/kv/<key>`, with no further slash and no query.
  const [, name] = /^\/kv\/([^/?]+)$/.exec(request.url ?? '') ?? [];
  if (name === undefined) throw new HttpError(404, 'There is no such page.');
  const key = unescaped(name);
  if (request.method === 'GET') return { type: 'get', key };
  if (request.method === 'PUT') return { type: 'put', key, value: await bodyOf(request) };
  throw new HttpError(405, 'Use GET or PUT.');
}
