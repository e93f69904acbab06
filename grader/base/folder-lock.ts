/**
 * Lets one command at a time write to a folder, also on a disk that several machines share.
 *
 * A command writes a claim, which is a file with a name of its own, and then reads all other claims. It owns the folder
 * if none of them belongs to a running command. Of two commands, at least the later one sees the other's claim.
 *
 * A killed command leaves its claim behind. On the same machine, the process id shows that the command is gone. For
 * other machines, a running command rewrites its claim every second, as a heartbeat.
 */

import { randomInt, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { orNull } from './or-null.ts';
import { isRunning, type ProcessIdentity, thisProcess } from './process-identity.ts';

/** A claim is named by a UUID. Other programs also have files that begin with `.lock-`, and those must stay. */
const CLAIM_NAME = /^\.lock-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** A command rewrites its claim at this interval, for commands that cannot see its process. */
const RENEWAL_MS = 1_000;

/** A claim that does not change for this long belongs to a killed command. No clocks are compared. */
const SILENCE_MS = 10_000;

/** Commands that start together see each other. Both withdraw, and try again after a random pause. */
const TRIES = 5;

interface FolderClaim extends ProcessIdentity {
  /** Absent while the command reads the other claims. */
  readonly isOwner?: true;
}

/** A running command owns the folder. */
export class FolderBusy extends Error {
  /** Such as `process 17 on lab-3`. It comes from a file, so it can have any characters. */
  readonly owner: string;

  constructor(folder: string, owner: string) {
    super(`${folder} is in use by another command`);
    this.owner = owner;
  }
}

/** Disposing of the lock releases the folder. */
export interface FolderLock extends Disposable {
  /** False if another command has taken the folder, because this one was suspended. */
  isHeld(): boolean;
}

/**
 * Takes a folder, and creates it if it is missing.
 *
 * @throws {@link FolderBusy}
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  await mkdir(folder, { recursive: true });
  for (let tries = 1; ; tries++) {
    const file = join(folder, `.lock-${randomUUID()}`);
    const claim = claimAt(file);
    const rival = await rivalOf(folder, file).catch((error: unknown) => {
      claim.withdraw();
      throw error;
    });
    if (rival === null) {
      claim.confirm();
      return { isHeld: () => existsSync(file), [Symbol.dispose]: claim.withdraw };
    }
    claim.withdraw();
    if (rival.isOwner || tries === TRIES) {
      throw new FolderBusy(folder, `process ${rival.pid} on ${rival.host}`);
    }
    await wait(randomInt(10, 100));
  }
}

/** True for the name of a claim, whether its command still runs or not. */
export function isClaim(name: string): boolean {
  return CLAIM_NAME.test(name);
}

/** Writes a claim, and renews it until it is withdrawn. */
function claimAt(file: string): { confirm(): void; withdraw(): void } {
  let claim: FolderClaim = thisProcess();
  // The counter makes each text differ from the last, so that other commands see the heartbeat.
  let renewals = 0;
  const text = (): string => JSON.stringify({ ...claim, renewals: renewals++ });
  try {
    writeFileSync(file, text());
  } catch (error) {
    // On a full disk, the file exists and is empty. The next command would wait for it.
    rmSync(file, { force: true });
    throw error;
  }
  // The flag `r+` never creates the file, so a claim stays gone if another command has removed it. It does not truncate
  // the file either, which is safe because the text never gets shorter.
  const renew = (): void => void orNull(() => writeFileSync(file, text(), { flag: 'r+' }));
  const timer = setInterval(renew, RENEWAL_MS).unref();
  return {
    confirm() {
      claim = { ...claim, isOwner: true };
      renew();
    },
    withdraw() {
      clearInterval(timer);
      rmSync(file, { force: true });
    },
  };
}

/** Returns the claim of another running command, and removes those of killed ones. */
async function rivalOf(folder: string, own: string): Promise<Partial<FolderClaim> | null> {
  const names = (await readdir(folder)).filter(isClaim);
  for (const file of names.map((name) => join(folder, name)).filter((one) => one !== own)) {
    const isAlive = isRunning(claimIn(file)) ?? (await isRenewed(file));
    if (isAlive) return claimIn(file);
    rmSync(file, { force: true });
  }
  return null;
}

function claimIn(file: string): Partial<FolderClaim> {
  return orNull(() => JSON.parse(readFileSync(file, 'utf8'))) ?? {};
}

/** True if a claim is rewritten within `SILENCE_MS`. Compares its content, because a network disk caches file times. */
async function isRenewed(file: string): Promise<boolean> {
  const read = (): string | null => orNull(() => readFileSync(file, 'utf8'));
  const first = read();
  for (let waited = 0; waited < SILENCE_MS && first !== null; waited += 100) {
    await wait(100);
    const text = read();
    if (text !== first) return text !== null;
  }
  return false;
}
