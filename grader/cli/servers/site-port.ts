/** The port of `site --serve`. A browser keeps the work of the lab page by its address, so the port must not change. */
import { UsageError } from '../command-line.ts';
import { addressAt, startPageServer } from './page-server.ts';

/** The number of ports to try, from the usual one on. */
const PORTS_MAX = 10;

export interface SitePort {
  readonly port: number;
  /** The lines for the user if it is not the usual port. */
  readonly warning: readonly string[];
}

/**
 * Returns the wanted port, or else the first free one from the usual port on.
 *
 * @throws UsageError if there is none.
 */
export async function sitePort(usual: number, wanted?: number): Promise<SitePort> {
  const first = wanted ?? usual;
  const last = wanted ?? usual + PORTS_MAX - 1;
  for (let port = first; ; port += 1) {
    try {
      // Test whether the port is free, by starting a server on it and stopping it again.
      const server = await startPageServer(port, async (_, response) => void response.end());
      await new Promise((resolve) => server.close(resolve).closeAllConnections());
      return { port, warning: port === first ? [] : warningOf(usual, port) };
    } catch (error) {
      const isPortTaken = error instanceof UsageError;
      if (!isPortTaken || port === last) throw error;
    }
  }
}

function warningOf(usual: number, port: number): readonly string[] {
  return [
    `warning: Port ${usual} is not free, so the site gets another address.`,
    `Your browser keeps your work on the lab page under the old address, ${addressAt(usual)}`,
    'To get it back, stop the program that uses that port, and run this command again.',
    `Work that you do now stays under the new address. Download it, or come back with --port ${port}.`,
  ];
}
