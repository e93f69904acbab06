import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { startSiteServer } from '../../cli/servers/site-server.ts';
import { LONG_MS } from '../../testing/exam.test-helper.ts';
import { SiteMaker } from './make.ts';

export const SOME = { mutants: 3, weakenings: 2, hasApi: false };

export const folder = mkdtempSync(join(tmpdir(), 'raft-lab-site-'));

export const draft = join(folder, 'draft');

export let maker: SiteMaker;

export let server: Server;

export function serveDraft(): void {
  beforeAll(async () => {
    maker = await SiteMaker.open(draft, 'everybody', { ...SOME, jobs: 1 });
    await maker.draft();
    server = await startSiteServer(draft, maker);
  }, LONG_MS);
  afterAll(async () => {
    server.close().closeAllConnections();
    await maker.close();
    rmSync(folder, { recursive: true });
  });
}
