import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Message } from '../../skeleton/contract/index.ts';
import { newToken } from '../sandbox/process/frames.ts';
import { type LinkParcel, Links } from './links.ts';

const token = newToken();
const arrived: LinkParcel[] = [];
const arrivals = new EventEmitter();
const receiver = new Links(token, (parcel) => {
  arrived.push(parcel);
  arrivals.emit('packet' in parcel ? 'packet' : `message ${parcel.sentAt}`);
});
const sender = new Links(token, () => {});
let port = 0;
beforeAll(async () => {
  await once(receiver.listener.listen(0, '127.0.0.1'), 'listening');
  port = (receiver.listener.address() as AddressInfo).port;
  sender.ports = new Map([['s2', port]]);
});
afterAll(() => receiver.listener.close());

function parcel(sentAt: number, body = ''): LinkParcel {
  const message = { type: 'Custom', from: 's1', to: 's2', term: 1, name: '', body } as const;
  return { message: message satisfies Message, sentAt };
}

it('messages arrive in their order, except in a partition', async () => {
  sender.send('s2', parcel(1));
  sender.cut = ['s2'];
  sender.send('s2', parcel(2));
  sender.cut = [];
  const last = once(arrivals, 'message 3');
  sender.send('s2', parcel(3));
  await last;
  expect(arrived).toEqual([parcel(1), parcel(3)]);
});

it('a connection without the token is closed', async () => {
  const socket = connect({ port, host: '127.0.0.1' });
  socket.write('POST / HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n');
  await once(socket.resume(), 'close');
  expect(arrived).toHaveLength(2);
});

it('a receiver that is far behind loses messages until it has caught up, but no packets', async () => {
  arrived.length = 0;
  const packet = { from: 's1', to: 's2', body: null };
  const last = once(arrivals, 'packet');
  sender.send('s2', parcel(4, 'x'.repeat(600_000)));
  sender.send('s2', parcel(5));
  sender.send('s2', { packet });
  await last;
  expect(arrived).toMatchObject([{ sentAt: 4 }, { packet }]);
  while (arrived.length === 2) {
    sender.send('s2', parcel(6));
    await turn();
  }
  expect(arrived[2]).toEqual(parcel(6));
});

it('a Raft with a window of its own loses no message of a whole window', async () => {
  sender.isPipelined = true;
  sender.send('s2', parcel(7, 'x'.repeat(1_000_000)));
  sender.send('s2', parcel(8));
  sender.isPipelined = false;
  while (!arrived.some((one) => 'sentAt' in one && one.sentAt === 8)) await turn();
  expect(arrived.slice(-2)).toMatchObject([{ sentAt: 7 }, { sentAt: 8 }]);
});
