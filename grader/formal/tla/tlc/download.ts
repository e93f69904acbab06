/** Downloads a file. Resumes an interrupted transfer, and keeps the file only if its SHA-256 is correct. */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { EnvHttpProxyAgent, errors, interceptors, request } from 'undici';
import { writeWhole } from '../../../base/whole-file.ts';

/** A file to download, its destination path, and its checksum. */
export interface Download {
  readonly url: string;
  readonly file: string;
  readonly sha256: string;
}

/** A download that failed. The message says why. */
export class DownloadError extends Error {}

/** Downloads a file unless it exists. Uses the proxy from the environment. */
export async function download({ file, sha256, url }: Download): Promise<void> {
  if (existsSync(file)) return;
  const content = await contentAt(url);
  const got = createHash('sha256').update(content).digest('hex');
  if (got !== sha256) {
    throw new DownloadError(`the file at ${url} has the SHA-256 ${got}; expected ${sha256}`);
  }
  writeWhole(file, content);
}

/** A server that cannot resume a transfer is asked for the whole file again, up to this many times. */
const RESTARTS_MAX = 3;

async function contentAt(url: string, restarts = 0): Promise<Uint8Array> {
  const dispatcher = new EnvHttpProxyAgent().compose(
    interceptors.retry({ maxRetries: 3, minTimeout: 100, statusCodes: [] }),
    interceptors.redirect({ maxRedirections: 5 }),
  );
  try {
    const { statusCode, body } = await request(url, { dispatcher });
    if (statusCode !== 200) throw new Error(`it returned status ${statusCode}`);
    return await body.bytes();
  } catch (error) {
    const cannotResume = error instanceof errors.RequestRetryError;
    if (cannotResume && restarts < RESTARTS_MAX) return await contentAt(url, restarts + 1);
    throw new DownloadError(`cannot download ${url}: ${(error as Error).message}`);
  } finally {
    await dispatcher.destroy();
  }
}
