import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { UsageError } from '../command-line.ts';
import { startPageServer } from './page-server.ts';
import { sitePort } from './site-port.ts';

async function takePort(): Promise<{ readonly port: number; release(): Promise<unknown> }> {
  const server = await startPageServer(0, async () => {});
  const release = () => new Promise((resolve) => server.close(resolve));
  onTestFinished(async () => void (await release()));
  return { port: (server.address() as AddressInfo).port, release };
}

it('the site has the same port at each start', async () => {
  // The system gives other tests only ports above this one.
  const { port } = await sitePort(21_000);
  expect(await sitePort(port)).toEqual({ port, warning: [] });
  expect(await sitePort(port)).toEqual({ port, warning: [] });
});

it('if the usual port is taken, the site gets another one, and says where the work is', async () => {
  const { port: usual } = await takePort();
  const { port, warning } = await sitePort(usual);
  expect(port).toBeGreaterThan(usual);
  expect(warning.join(' ')).toContain(`under the old address, http://127.0.0.1:${usual}/`);
});

it('a taken --port is refused', async () => {
  const { port } = await takePort();
  const refusal = sitePort(port + 1, port);
  await expect(refusal).rejects.toThrow(UsageError);
  await expect(refusal).rejects.toThrow(`Port ${port} is in use.`);
});
