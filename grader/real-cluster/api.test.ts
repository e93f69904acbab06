import { once } from 'node:events';
import { request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Json } from '../../skeleton/contract/index.ts';
import { storeModel } from '../service/model.ts';
import { createApi, type KeyRequest, type Reply } from './api.ts';

const values = new Map<string, Json>();
/** A server that executes each request at once, unless a test says otherwise. */
const execute = ({ operation }: KeyRequest): Reply => {
  const { state, output } = storeModel.step(values.get(operation.key) ?? null, operation);
  values.set(operation.key, state);
  return { status: 200, body: output };
};
let reply = execute;
const api = createApi({
  ask: async (asked) => reply(asked),
  status: () => 'fine',
  addressOf: (server) => (server === 's2' ? 'http://127.0.0.1:2' : undefined),
});
let port = 0;
beforeAll(async () => {
  await once(api.listen(0, '127.0.0.1'), 'listening');
  port = (api.address() as AddressInfo).port;
});
afterAll(() => api.close());

interface Answer {
  readonly status: number | undefined;
  readonly body: unknown;
  readonly location: string | undefined;
}

/** Sends a request. `fetch` would not send a foreign host. */
async function send(
  method: string,
  path: string,
  {
    body = '',
    headers = {},
  }: { body?: string | Buffer; headers?: Readonly<Record<string, string>> } = {},
): Promise<Answer> {
  const sent = request({ port, method, path, headers: { host: `localhost:${port}`, ...headers } });
  sent.end(body);
  const [response] = await once(sent, 'response');
  const text = (await response.toArray()).join('');
  const { location } = response.headers;
  return { status: response.statusCode, body: JSON.parse(text), location };
}

describe('the HTTP interface', () => {
  it('has keys with values', async () => {
    const key = '/kv/a%2Fb%20%C3%A9';
    const answers = [
      await send('GET', key),
      await send('PUT', key, { body: 'é' }),
      await send('POST', key, { body: '!' }),
      await send('GET', key),
      await send('PUT', `${key}?was=x`, { body: 'y' }),
      await send('PUT', `${key}?was=%C3%A9!`, { body: 'z' }),
      await send('PUT', `${key}?new`, { body: 'w' }),
      await send('DELETE', key),
      await send('PUT', `${key}?new`, { body: 'w' }),
      await send('GET', key),
    ];
    expect(answers.map(({ body }) => body)).toEqual([
      null,
      'OK',
      2,
      'é!',
      false,
      true,
      false,
      true,
      true,
      'w',
    ]);
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
  });

  it('passes on the name of a request', async () => {
    reply = ({ name }) => ({ status: 200, body: [name?.client ?? null, name?.request ?? null] });
    const headers = { 'x-client': 'me', 'x-request': '1' };
    expect((await send('POST', '/kv/once', { headers })).body).toEqual(['me', 1]);
    expect((await send('POST', '/kv/once')).body).toEqual([null, null]);
    reply = execute;
  });

  it('sends clients to the leader', async () => {
    reply = () => ({ status: 307, leader: 's2' });
    expect(await send('PUT', '/kv/a?new')).toMatchObject({
      status: 307,
      location: 'http://127.0.0.1:2/kv/a?new',
    });
    reply = () => ({ status: 307, leader: 's3' });
    expect((await send('GET', '/kv/a')).status).toBe(503);
    reply = execute;
  });

  it.each([
    ['a foreign host', 'GET', '/status', { host: 'example.org' }, 403],
    ['a foreign page', 'POST', '/kv/a', { origin: 'http://example.org' }, 403],
    ['a page of another port', 'POST', '/kv/a', { origin: 'http://localhost:1' }, 403],
    ['an unknown path', 'GET', '/', {}, 404],
    ['an unknown method', 'PATCH', '/kv/a', {}, 405],
    ['a wrong escape sequence', 'GET', '/kv/%', {}, 400],
    ['a condition on a deletion', 'DELETE', '/kv/a?was=old', {}, 400],
    ['a condition on an append', 'POST', '/kv/a?new', {}, 400],
    ['a misspelled condition', 'PUT', '/kv/a?wsa=old', {}, 400],
    ['two conditions', 'PUT', '/kv/a?was=old&new', {}, 400],
    ['a negated condition', 'PUT', '/kv/a?new=false', {}, 400],
    ['a condition in Latin-1', 'PUT', '/kv/a?was=caf%E9', {}, 400],
    ['a condition in a header', 'PUT', '/kv/a', { 'if-none-match': '*' }, 400],
    ['a client without a number', 'GET', '/kv/a', { 'x-client': 'me' }, 400],
    ['a request without a client', 'GET', '/kv/a', { 'x-request': '1' }, 400],
  ])('refuses %s', async (_, method, path, headers, status) => {
    expect((await send(method, path, { headers })).status).toBe(status);
  });

  it('refuses bytes that are not UTF-8, and keeps all others as they are', async () => {
    const value = '\uFEFFa b\0\r\n\uFFFD😀';
    await send('PUT', '/kv/text', { body: value });
    const latin1 = await send('PUT', '/kv/text', { body: Buffer.from('café', 'latin1') });
    expect([latin1.status, (await send('GET', '/kv/text')).body]).toEqual([400, value]);
    const query = new URLSearchParams({ was: value });
    expect((await send('PUT', `/kv/text?${query}`)).body).toBe(true);
  });

  it('executes few of the requests of a client that reads no answer, and the others when it reads', async () => {
    let executed = 0;
    reply = () => {
      executed += 1;
      return { status: 200, body: 'x'.repeat(1_000_000) };
    };
    const socket = connect(port, '127.0.0.1').pause();
    const head = `GET /kv/a HTTP/1.1\r\nhost: localhost:${port}\r\n`;
    socket.write(`${`${head}\r\n`.repeat(59)}${head}connection: close\r\n\r\n`);
    await expect.poll(() => executed).toBeGreaterThan(0);
    await send('GET', '/status');
    // The system's buffers hold a few answers.
    expect(executed).toBeLessThan(30);
    await once(socket.resume(), 'close');
    expect(executed).toBe(60);
    reply = execute;
  });

  it('survives a client that hangs up', async () => {
    const headers = { host: `localhost:${port}`, 'content-length': '10' };
    const sent = request({ port, method: 'PUT', path: '/kv/a', headers });
    const arrived = once(api, 'request');
    sent.on('error', () => {}).write('half');
    const [received] = await arrived;
    sent.destroy();
    await new Promise((resolve) => received.on('close', resolve));
    expect((await send('GET', '/status')).body).toBe('fine');
  });

  it('refuses a value that is too long', async () => {
    expect((await send('PUT', '/kv/a', { body: 'x'.repeat(1_000_001) })).status).toBe(413);
    expect((await send('GET', '/status')).body).toBe('fine');
  });
});
