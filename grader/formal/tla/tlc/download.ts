/** Downloads a file. Resumes an interrupted transfer, and keeps the file only if its SHA-256 is correct. */
import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { mkdir, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { EnvHttpProxyAgent, request } from 'undici';

/** A file to download, its destination path, and its checksum. */
export interface Download {
  readonly url: string;
  readonly file: string;
  readonly sha256: string;
}

/** A download that failed. The message says why. */
export class DownloadError extends Error {}

/** The maximum number of attempts. Each one resumes where the last one stopped. */
const TRIES = 4;

/** The maximum number of requests in a chain of redirects. */
const HOPS_MAX = 5;

/** Status codes of HTTP. */
const OK = 200;
const PARTIAL_CONTENT = 206;
const RANGE_NOT_SATISFIABLE = 416;

/** Downloads a file unless it exists. Uses the proxy from the environment. */
export async function download(wanted: Download): Promise<void> {
  const { file, sha256, url } = wanted;
  if (existsSync(file)) return;
  await mkdir(dirname(file), { recursive: true });
  const part = `${file}.part`;
  await transferWhole(url, part);
  const got = await hashOf(part);
  if (got !== sha256) {
    await rm(part);
    throw new DownloadError(`the file at ${url} has the SHA-256 ${got}; expected ${sha256}`);
  }
  await rename(part, file);
}

async function transferWhole(url: string, part: string): Promise<void> {
  for (let left = TRIES; ; left -= 1) {
    try {
      await transfer(url, part);
      return;
    } catch (error) {
      // The server has answered, but not with the file. Only a broken connection is tried again.
      if (error instanceof DownloadError) throw error;
      if (left <= 1) throw new DownloadError(`cannot download ${url}: ${reason(error)}`);
    }
  }
}

/** Downloads the missing part of a file, or the whole file if the server does not support ranges. */
async function transfer(url: string, part: string): Promise<void> {
  const have = existsSync(part) ? (await stat(part)).size : 0;
  const headers = have > 0 ? { range: `bytes=${have}-` } : {};
  const dispatcher = new EnvHttpProxyAgent();
  try {
    const { statusCode, body, headers: answer } = await follow(url, headers, dispatcher);
    const resumes = statusCode === PARTIAL_CONTENT && answer['content-range'] !== undefined;
    if (statusCode === RANGE_NOT_SATISFIABLE) {
      await body.dump();
      return; // The partial file is complete or belongs to another file. The checksum will show which.
    }
    if (statusCode !== OK && !resumes) {
      await body.dump();
      throw new DownloadError(`${url} returned status ${statusCode}`);
    }
    await pipeline(body, createWriteStream(part, { flags: resumes ? 'a' : 'w' }));
  } finally {
    await dispatcher.close();
  }
}

type DownloadReply = Awaited<ReturnType<typeof request>>;

/** Sends a request and follows redirects. GitHub redirects downloads of releases to another host. */
async function follow(
  url: string,
  headers: Record<string, string>,
  dispatcher: EnvHttpProxyAgent,
): Promise<DownloadReply> {
  let place = url;
  for (let hops = 0; hops < HOPS_MAX; hops += 1) {
    const answer = await request(place, { headers, dispatcher });
    const { location } = answer.headers;
    const isRedirect = answer.statusCode >= 300 && answer.statusCode <= 399;
    if (!isRedirect || typeof location !== 'string') return answer;
    await answer.body.dump();
    place = new URL(location, place).href;
  }
  throw new DownloadError(`${url} redirects too often`);
}

async function hashOf(file: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(file), hash);
  return hash.digest('hex');
}

function reason(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
