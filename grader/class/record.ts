/** The record of a graded submission: who handed it in, when, and what the grading could not decide. */
import type { History } from './commits/history.ts';
import type { Person } from './formats/person.ts';
import type { UploadFacts } from './uploads/uploads.ts';

/** The content of `submission.json`. */
export interface SubmissionRecord extends UploadFacts {
  /** A hash of the graded code. */
  readonly hash: string;
  /** The people who handed it in, with their details from the class list. */
  readonly people: readonly Person[];
  /** A few words on why the grader found no Raft, or `null`. */
  readonly unreadable: string | null;
  /** The percentage of code shared with the reference, see `percentShared`. */
  readonly fromReference: number;
  /** True if another version of a graded file was handed in, too. */
  readonly hasUnusedFiles: boolean;
  /** Set if the last upload has no Raft, so that an earlier one was graded. */
  readonly hasSkippedUpload?: true;
  /** The people as the platform's export names them. Absent without a class list. */
  readonly exported?: readonly Person[];
  /** Set if the class list does not clearly name the people. */
  readonly match?: DoubtfulMatch;
  /** The reason for the match `contested`, if it is known. */
  readonly contest?: Contest;
  /** Set if the upload seems to be that of a group, and the class list lacks some of its members. */
  readonly hasUnknownMembers?: true;
  /** If several attempts were graded: the number of this one, from 1, and their count. */
  readonly attempt?: number;
  readonly attempts?: number;
  /** The id of the graded commit, if the submission is a repository. `submitted` is its date. */
  readonly commit?: string;
  /** The commits of the repository. Among several attempts, only the best one has them. */
  readonly history?: History;
  /** The name of one of its files in Canvas's download. Feedback returns under this name. */
  readonly canvasFile?: string | undefined;
  /** Set if several attempts were graded, but only the grade of the best one was kept. */
  readonly hasLostAttempts?: true;
  /**
   * Set if the hash and the fingerprints cover all code files of the upload, even those that the Raft does not import.
   * The code of such a submission is not stored, and a regrade cannot tell whether it has changed.
   */
  readonly coversAllFiles?: true;
}

/** The fields to write. The record of another attempt has only some, and JSON leaves out those that are undefined. */
export type RecordFields = {
  readonly [Name in keyof SubmissionRecord]?: SubmissionRecord[Name] | undefined;
};

/**
 * `none`: nobody on the class list matches. `partial`: somebody matches only a part of a name that was typed by hand.
 * `contested`: the student has no submission, but may have a part in an upload, see `Contest`.
 */
export const DOUBTFUL_MATCHES = ['none', 'partial', 'contested'] as const;

export type DoubtfulMatch = (typeof DOUBTFUL_MATCHES)[number];

/** An upload that may be that of a student without a submission. */
export interface Contest {
  /**
   * `conflict`: its fields name this student and another one. `group`: it is from a group that the class list lacks.
   * `partner`: it is from a member of the student's group. `ignored`: it has the student's name, but is no code or archive.
   */
  readonly kind: 'conflict' | 'group' | 'partner' | 'ignored';
  readonly upload: string;
}
