/**
 * Packs a run of the playground into the field `run` of an address, and unpacks it.
 *
 * The field is `<version>.<data>.<checksum>`. The data is the run's schedule, with its steps in columns, compressed.
 *
 * Anybody can make a link or a file, so the functions that read them trust nothing.
 */

import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import * as v from 'valibot';
import { isDeeperThan } from '../../base/objects.ts';
import type { FileContent } from '../../base/saved-json.ts';
import { checkSchedule, readTimedSchedule, ScheduleError } from '../../run/search/file.ts';
import { SCHEDULE_VERSION } from '../../run/search/schedule-shape.ts';
import type { TimedSchedule } from '../../run/timed-schedule.ts';
import { parseFragment } from '../address.ts';
import { RUN_STEPS_MAX } from './protocol.ts';
import { expandedLength, fromColumns, STEP_COLUMNS, toColumns } from './step-columns.ts';

/** The limits of a link. docs/look-up/limits.md states them. */
export const LINK_MAX = { characters: 8_000, steps: 20_000, unpackedBytes: 4_000_000 } as const;
/** The limits of any run that the playground opens. */
export const RUN_MAX = {
  fileBytes: 20_000_000,
  steps: RUN_STEPS_MAX,
  servers: 12,
  nameLength: 100,
  depth: 50,
  ms: 1_000_000_000,
} as const;

/** Thrown for a link or a file that the playground cannot open. The message says why, and what to do. */
export class RunRefused extends Error {
  override readonly name = 'RunRefused';
}

/** The first version of schedules that had links. Later versions only add fields, so today's schema reads them all. */
const FIRST_VERSION = 6;

/** Matches the version, the data and the checksum. The punctuation of a mail can follow them. */
const SEALED = /^(\w+)\.([\w-]*)\.(\w{8})(?![a-z\d])/i;

/** The schedule without its steps, and the steps. */
const PACKED = v.strictTuple([v.looseObject({ servers: v.array(v.string()) }), STEP_COLUMNS]);

/** Returns the field `run` for a run, or `null` if the run is too long for a link. */
export function packRun({ steps, ...head }: TimedSchedule): string | null {
  if (steps.length > LINK_MAX.steps) return null;
  const columns = toColumns(steps, head.servers);
  const bytes = strToU8(JSON.stringify([head, columns]));
  if (Math.max(bytes.length, expandedLength(columns)) > LINK_MAX.unpackedBytes) return null;
  const field = seal(bytes);
  return field.length > LINK_MAX.characters ? null : field;
}

/** Compresses the data of a link, and adds the version and the checksum. */
export function seal(bytes: Uint8Array): string {
  const sealed = `${SCHEDULE_VERSION}.${toBase64url(deflateSync(bytes, { level: 9 }))}`;
  return `${sealed}.${checksumOf(sealed)}`;
}

/** @throws {@link RunRefused} */
export function unpackRun(field: string): TimedSchedule {
  const [sealed = field, version, data = '', checksum] = SEALED.exec(field) ?? [];
  if (sealed.length > LINK_MAX.characters) {
    throw refuseLink(`it has more than ${LINK_MAX.characters} characters`);
  }
  if (checksum !== checksumOf(`${version}.${data}`)) {
    throw refuseLink('it was cut off or changed');
  }
  if (Number(version) > SCHEDULE_VERSION) throw refuseLink('it is from a later version of the kit');
  const isReleased = Number(version) >= FIRST_VERSION;
  if (!isReleased) throw refuseLink('the playground did not make it');
  const [head, columns] = decode(data);
  const [[, kindIndexes]] = columns;
  if (kindIndexes.length > LINK_MAX.steps)
    throw refuseLink(`it has more than ${LINK_MAX.steps} actions`);
  const steps = fromColumns(columns, head.servers);
  return playable(() => checkSchedule({ ...head, steps }), refuseLink);
}

/**
 * Reads the run in a whole link, as a user pastes it. A mail program may have broken it into lines.
 *
 * @throws {@link RunRefused}
 */
export function readRunLink(link: string): TimedSchedule {
  const { run, part } = parseFragment(link.replaceAll(/\s/g, '').replace(/^[^#]*/, '')).fields;
  if (part !== undefined) {
    throw new RunRefused(
      'This link has only the beginning of a long run. Ask its sender for the file from "Download".',
    );
  }
  if (run !== undefined) return unpackRun(run);
  throw new RunRefused('This link has no run. Make one with "More" and "Copy link".');
}

/**
 * Reads a download of the playground, or any other saved schedule.
 *
 * @param size - The size of the file in bytes. A larger one than the limit is not read.
 * @throws {@link RunRefused}
 */
export async function readRunFile(
  { name, size }: Pick<File, 'name' | 'size'>,
  read: () => Promise<FileContent>,
): Promise<TimedSchedule> {
  const refuse = (reason: string): RunRefused =>
    new RunRefused(
      `${name} cannot be opened: ${reason}. The playground opens the files from its "Download", and those in schedules/.`,
    );
  if (size > RUN_MAX.fileBytes) throw refuse(`it has more than ${RUN_MAX.fileBytes / 1e6} MB`);
  const content = await read();
  return playable(() => readTimedSchedule(content), refuse);
}

function refuseLink(reason: string): RunRefused {
  return new RunRefused(
    `This link cannot be opened: ${reason}. Copy the whole link again, or ask its sender for the file from "Download".`,
  );
}

function checksumOf(text: string): string {
  return bytesToHex(sha256(strToU8(text))).slice(0, 8);
}

function decode(data: string): v.InferOutput<typeof PACKED> {
  try {
    const bytes = fromBase64url(data);
    // fflate writes no more than `out` holds, and JSON that is cut off does not parse.
    const out = new Uint8Array(LINK_MAX.unpackedBytes);
    const packed = v.parse(PACKED, JSON.parse(strFromU8(inflateSync(bytes, { out }))));
    if (expandedLength(packed[1]) <= LINK_MAX.unpackedBytes) return packed;
  } catch {
    // Each of these calls throws for data that `packRun` did not write.
  }
  throw refuseLink('the playground did not make it');
}

/** Reads a schedule, and checks it against the limits of the playground. */
function playable(read: () => TimedSchedule, refuse: (reason: string) => Error): TimedSchedule {
  try {
    const schedule = read();
    const reason = findExcess(schedule) ?? findUnknownMember(schedule);
    if (reason !== null) throw refuse(reason);
    return schedule;
  } catch (error) {
    throw error instanceof ScheduleError ? refuse(error.message) : error;
  }
}

function findExcess({ servers, puppets, steps, shown }: TimedSchedule): string | null {
  if (steps.length > RUN_MAX.steps) return `it has more than ${RUN_MAX.steps} actions`;
  if (servers.length === puppets.length) return 'it has no server';
  if (servers.length > RUN_MAX.servers) return `it has more than ${RUN_MAX.servers} servers`;
  if (servers.some(({ length }) => length > RUN_MAX.nameLength)) {
    return `the name of a server has more than ${RUN_MAX.nameLength} characters`;
  }
  if (isDeeperThan(steps, RUN_MAX.depth)) return 'a command or a message is nested too deeply';
  let now = 0;
  for (const [place, { at = now + 1 }] of steps.entries()) {
    if (at < now) return `action ${place + 1} is earlier than the one before it`;
    now = at;
  }
  return Math.max(now, shown?.now ?? 0) > RUN_MAX.ms ? `it lasts more than ${RUN_MAX.ms} ms` : null;
}

/** A correct leader would send to such a server, and the playground would blame it for that. */
function findUnknownMember({ servers, steps }: TimedSchedule): string | null {
  const place = steps.findIndex(
    (step) => step.does === 'changeServers' && step.servers.some((one) => !servers.includes(one)),
  );
  return place < 0 ? null : `action ${place + 1} adds a server that the run does not have`;
}
