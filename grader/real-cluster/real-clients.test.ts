import { expect, it, vi } from 'vitest';
import { referenceWith } from '../service/storm.test-helper.ts';
import { RealClients } from './real-clients.ts';

it('frees the code of a closed client, and only once', () => {
  const [plain, close] = [referenceWith(), vi.fn()];
  const subject = { ...plain, boot: (id: string) => ({ ...plain.boot(id), close }) };
  const client = new RealClients({
    home: 'h',
    servers: ['s1'],
    subject,
    send() {},
    fail() {},
  }).open();
  client.close();
  client.close();
  expect(close).toHaveBeenCalledOnce();
});
