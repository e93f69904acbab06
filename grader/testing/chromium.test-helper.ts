/** An installed Chromium, for tests and measurements. */
import { spawnSync } from 'node:child_process';
import { type Browser, chromium } from '../../.ci/tools/playwright.ts';
import { UsageError } from '../cli/command-line.ts';

/** The headless shell comes first. The full browser loads its toolbar for each page, which triples the time. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

/**
 * Returns the path of Chromium or Chrome, `undefined` if there is none. `RAFT_LAB_CHROMIUM` can name a different
 * binary.
 */
export function findBrowser(): string | undefined {
  const preferred = process.env['RAFT_LAB_CHROMIUM'];
  for (const name of preferred === undefined ? NAMES : [preferred, ...NAMES]) {
    const found = spawnSync('which', [name], { encoding: 'utf8' });
    if (found.status === 0) return found.stdout.trim();
  }
  return undefined;
}

/** Chromium's own sandbox does not work in a container. As on a desktop, each site gets its own process. */
const FLAGS = ['--no-sandbox', '--site-per-process'];

export async function openBrowser(...flags: readonly string[]): Promise<Browser> {
  const executablePath = findBrowser();
  if (executablePath === undefined) {
    throw new UsageError('Chromium is not installed. On Debian: apt-get install chromium');
  }
  return chromium.launch({ executablePath, args: [...FLAGS, ...flags], timeout: 0 });
}
