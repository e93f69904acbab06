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
import { existsSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

/** The prefix of the claims' names. */
export const CLAIM = '.lock-';

/** A command rewrites its claim at this interval, for commands that cannot see its process. */
const RENEWAL_MS = 1_000;

/** A claim that does not change for this long belongs to a killed command. No clocks are compared. */
const SILENCE_MS = 10_000;

/** Commands that start together see each other. Both withdraw, and try again after a random pause. */
const TRIES = 5;

interface FolderClaim {
  readonly host: string;
  /** Identifies the system within which `pid` is unique. Each container and each restart of a host is another one. */
  readonly system: string;
  readonly pid: number;
  /** The start time of the process, see `startOf`. */
  readonly start: string | null;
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

export interface FolderLock {
  /** False if another command has taken the folder, because this one was suspended. */
  isHeld(): boolean;
  release(): void;
}

/**
 * Takes a folder, and creates it if it is missing.
 *
 * @throws {@link FolderBusy}
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  await mkdir(folder, { recursive: true });
  for (let tries = 1; ; tries++) {
    const file = join(folder, `${CLAIM}${randomUUID()}`);
    const claim = claimAt(file);
    const rival = await rivalOf(folder, file).catch((error: unknown) => {
      claim.withdraw();
      throw error;
    });
    if (rival === null) {
      claim.confirm();
      return { isHeld: () => existsSync(file), release: claim.withdraw };
    }
    claim.withdraw();
    if (rival.isOwner || tries === TRIES) {
      throw new FolderBusy(folder, `process ${rival.pid} on ${rival.host}`);
    }
    await wait(randomInt(10, 100));
  }
}

/** Writes a claim, and renews it until it is withdrawn. */
function claimAt(file: string): { confirm(): void; withdraw(): void } {
  const { pid } = process;
  let claim: FolderClaim = { host: hostname(), system: thisSystem(), pid, start: startOf(pid) };
  // The counter makes each text differ from the last, so that other commands see the heartbeat.
  let renewals = 0;
  const text = (): string => JSON.stringify({ ...claim, renewals: renewals++ });
  writeFileSync(file, text());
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
  const names = (await readdir(folder)).filter((name) => name.startsWith(CLAIM));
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

/** True if the process that wrote a claim still runs. Returns `null` if this system cannot tell. */
function isRunning({ system, pid, start }: Partial<FolderClaim>): boolean | null {
  if (system !== thisSystem() || pid === undefined) return null;
  const actualStart = startOf(pid);
  if (actualStart !== null) return actualStart === start;
  try {
    // The signal 0 only asks whether the id is in use. If it is, it may belong to another process by now.
    process.kill(pid, 0);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ESRCH') return false;
  }
  return null;
}

/** True if a claim is rewritten within `SILENCE_MS`. Compares its content, because a network disk caches file times. */
async function isRenewed(file: string): Promise<boolean> {
  const first = readOrNull(file);
  for (let waited = 0; waited < SILENCE_MS && first !== null; waited += 100) {
    await wait(100);
    const text = readOrNull(file);
    if (text !== first) return text !== null;
  }
  return false;
}

function thisSystem(): string {
  const namespace = orNull(() => readlinkSync('/proc/self/ns/pid'));
  return [hostname(), readOrNull('/proc/sys/kernel/random/boot_id')?.trim(), namespace].join(' ');
}

/** The start time of a process on Linux, which tells it from a later one with the same id; otherwise `null`. */
function startOf(pid: number): string | null {
  const fields = readOrNull(`/proc/${pid}/stat`)?.split(') ').at(-1)?.split(' ');
  // After the program's name, field 0 is the state, and field 19 the start time. A zombie (`Z`) has ended.
  return fields?.[0] === 'Z' ? 'ended' : (fields?.[19] ?? null);
}

function readOrNull(file: string): string | null {
  return orNull(() => readFileSync(file, 'utf8'));
}

function orNull<Value>(attempt: () => Value): Value | null {
  try {
    return attempt();
  } catch {
    return null;
  }
}
