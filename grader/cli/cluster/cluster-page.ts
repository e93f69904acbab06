/** The server for the page that shows a running cluster. */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { HttpError } from '../../base/http/http-error.ts';
import type { RealCluster } from '../../real-cluster/real-cluster.ts';
import { viewerFile } from '../../viewer/bundles/viewer-files.ts';
import { answer, bodyOf, openStream, startPageServer } from '../servers/page-server.ts';

/** The timeout for a request to the key-value store, in milliseconds. An election takes far less time. */
const ANSWER_MAX_MS = 10_000;
/** The pause between two searches for the leader, in milliseconds. */
const POLL_MS = 100;
const NO_LEADER = 'Not sent, because there is no leader. Is a majority of the servers connected?';
const NO_ANSWER = 'No answer. Is there a leader with a majority?';
const UNKNOWN_OUTCOME =
  'No answer, so the outcome is unknown: the write may still take effect. Is there a leader with a majority?';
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
        answer(response, 200, 'application/json', await askStore(cluster, request));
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

/** Passes a request for a key on to the leader's HTTP interface, and returns its answer as JSON. */
async function askStore(cluster: RealCluster, request: IncomingMessage): Promise<string> {
  const { method = '', url = '' } = request;
  if (!url.startsWith('/kv/')) throw new HttpError(404, 'There is no such page.');
  if (method !== 'GET' && method !== 'PUT') throw new HttpError(405, 'Use GET or PUT.');
  const body = method === 'PUT' ? await bodyOf(request) : null;
  const leader = await waitForLeader(cluster);
  const signal = AbortSignal.timeout(ANSWER_MAX_MS);
  const reply = await fetch(`${cluster.addressOf(leader)}${url}`, { method, body, signal }).catch(
    () => null,
  );
  if (reply === null || reply.status === 504)
    throw new HttpError(504, method === 'PUT' ? UNKNOWN_OUTCOME : NO_ANSWER);
  if (!reply.ok) throw new HttpError(reply.status, String(await reply.json()));
  return reply.text();
}

async function waitForLeader(cluster: RealCluster): Promise<ServerId> {
  const deadline = performance.now() + ANSWER_MAX_MS;
  while (performance.now() < deadline) {
    const leader = await cluster.leader();
    if (leader !== undefined) return leader;
    await delay(POLL_MS);
  }
  throw new HttpError(503, NO_LEADER);
}
