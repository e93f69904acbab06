/** Reads the `submission.json` of any release as today's record. */

import * as v from 'valibot';
import { isRecord } from '../../base/objects.ts';
import { requireShape } from '../../base/shape-issue.ts';
import { readExportNames } from '../intake/export-names.ts';
import { isDefaultGroup } from '../intake/moodle-groups.ts';
import { isOfUnknownGroup } from '../intake/partners.ts';
import type { RecordFields, SubmissionRecord } from '../record.ts';
import { RECORD_SHAPE } from '../record-shape.ts';
import { type UpgradeChain, unchanged, upgrade } from './chain.ts';

/** A record of any version. Earlier versions only lack fields. */
const STORED_SHAPE = v.object({
  ...v.partial(RECORD_SHAPE).entries,
  version: RECORD_SHAPE.entries.version,
});

type StoredRecord = RecordFields & { readonly version: number };

const CHAIN: UpgradeChain<StoredRecord> = [
  markLostAttempts, // Version 2 adds `attempt` and `attempts`.
  unchanged, // Version 3 adds `canvasFile`.
  (record) => withUploadFacts(withAllFields(record)), // Version 4 always has the fields that release 0.1.0 lacked, and adds those of uploads.ts.
  (record) => markDefaultGroup(withCanvasNumber(record)), // Version 5 adds the identity of the upload, and repairs.
  unchanged, // Version 6 adds `commit` and `history`.
];

/** The version that the kit writes. */
export const RECORD_VERSION = CHAIN.length + 1;

/** @throws Error if the text is not JSON, is no record, or has an unknown version. */
export function readRecord(text: string): SubmissionRecord {
  const refuse = (problem: string): Error =>
    new Error(`its submission.json is damaged (${problem})`);
  const fields: unknown = JSON.parse(text);
  if (!isRecord(fields)) throw refuse('it is no object');
  const { version = 1 } = fields;
  if (!(Number(version) >= 1 && Number(version) <= RECORD_VERSION)) {
    const known = `this kit reads versions 1 to ${RECORD_VERSION}`;
    throw new Error(`its submission.json has the version ${version}; ${known}`);
  }
  const record = upgrade(requireShape(STORED_SHAPE, { version, ...fields }, refuse), CHAIN);
  // Among several attempts, only the best one has the people.
  const owners = record.attempts !== undefined && { people: record.people ?? [] };
  return requireShape(RECORD_SHAPE, { ...record, ...owners }, refuse);
}

/**
 * Completes a record of release 0.1.0, which is the only one without `unreadable`. A regrade may have copied such a
 * record into a later version.
 */
function withAllFields(record: StoredRecord): StoredRecord {
  return {
    people: [],
    submitted: null,
    isLate: null,
    unreadable: null,
    fromReference: 0,
    hasUnusedFiles: false,
    ...record,
    ...(record.unreadable === undefined && { coversAllFiles: true }),
  };
}

/** Derives the facts that earlier releases only printed, or left to the gradebook. */
function withUploadFacts(record: StoredRecord): StoredRecord {
  const { people = [], exported = [], match, hasSkippedUpload, attempt, attempts } = record;
  const hasLaterUpload = hasSkippedUpload === true || attempt !== attempts;
  // An unknown group of Moodle kept only the name of its folder.
  const isMoodleGroup =
    match === 'none' && exported[0]?.moodle !== undefined && people[0]?.moodle === undefined;
  const hasUnknownMembers = isMoodleGroup || isOfUnknownGroup({ people, exported });
  const facts = { listed: [], earlier: [], later: hasLaterUpload ? [null] : [] };
  return { ...record, ...facts, ...(hasUnknownMembers && { hasUnknownMembers }) };
}

function withCanvasNumber(record: StoredRecord): StoredRecord {
  const { canvasFile } = record;
  if (canvasFile === undefined) return record;
  const mayBeBlackboard = false;
  const number = readExportNames([canvasFile], mayBeBlackboard).get(canvasFile)?.canvasNumber;
  return number === undefined ? record : { ...record, canvasNumbers: [number] };
}

/** Version 4 took Moodle's default group for a team, unless its name was in English. */
function markDefaultGroup(record: StoredRecord): StoredRecord {
  const { people = [], exported: [owner] = [], match } = record;
  const isMistaken = match === undefined && owner !== undefined && isDefaultGroup(owner, people);
  return isMistaken ? { ...record, match: 'partial' } : record;
}

/** With `--attempt best`, version 1 has the hashes of all attempts, joined by hyphens, but the grade of only one. */
function markLostAttempts(record: StoredRecord): StoredRecord {
  return record.hash?.includes('-') ? { ...record, hasLostAttempts: true } : record;
}
