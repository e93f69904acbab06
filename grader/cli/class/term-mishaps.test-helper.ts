/** The things that go wrong in a term, and how an instructor follows the command's advice about each. */
import { expect } from 'vitest';
import { NOTHING } from '../../class/intake/open-submission.ts';
import type { MadeUpSubmission } from './term.test-helper.ts';
import {
  rightPoints,
  type StoryLab,
  StoryTerm,
  type TermStory,
  timeOf,
} from './term-story.test-helper.ts';

export interface Mishap {
  /** Changes the story so that the mishap can happen to its first student, Ada, and matters. */
  readonly prepare?: (story: TermStory, ada: TermStory['students'][number]) => void;
  readonly happen: (term: StoryTerm) => void;
  /** The advice that the command must give. */
  readonly advice: RegExp;
  /** Follows that advice. By default, that leads to the files of the term without the mishap. */
  readonly follow?: (term: StoryTerm, advice: RegExpExecArray) => void;
  /** True if the doubt is about Ada's points, so that a correction settles it too. */
  readonly isAboutPoints?: true;
}

/** Replaces fields in Ada's record for a lab. */
function change(term: StoryTerm, fields: Partial<MadeUpSubmission>, lab: StoryLab = '2A'): void {
  term.records[lab][0] = { id: '', ...term.records[lab][0], ...fields };
}

const adasRow = (term: StoryTerm) => term.rows['2A'][0] ?? expect.fail('no row');

/** Ada hands in a correct lab 2A three days late, which costs points even with the budget. */
function late(_: TermStory, ada: TermStory['students'][number]): void {
  Object.assign(ada['2A'], { isMissing: false, stalls: 0, daysLate: 3, extension: 'none' });
  ada.entry = '';
}

function lateOnMoodle(story: TermStory, ada: TermStory['students'][number]): void {
  late(story, ada);
  if (story.platform === 'canvas') story.platform = 'moodle';
}

/** The grading has no upload of Ada's. */
const lose = (term: StoryTerm): void =>
  change(term, { unreadable: NOTHING, listed: [], stalls: {}, isLate: null });

const REGRADE = /class grade <submissions> --roster <list> --lab 2A/;

export const MISHAPS: Readonly<Record<string, Mishap>> = {
  'a grade was entered by hand, and stays': {
    prepare: late,
    happen(term) {
      for (const table of [term.entries, term.right]) table[0]?.splice(0, 1, '1');
    },
    advice: /"keep: \{ (\w+): \[(\w+)\] \}"/,
    follow(term, [, student = '', lab]) {
      term.course['keep'] = { [student]: [lab] };
    },
  },
  'a regrade changes an imported grade': {
    prepare: late,
    happen: (term) => void term.entries[0]?.splice(0, 1, '1'),
    advice: /add (--replace .*)/,
    follow(term, [, options = '']) {
      term.options = options.split(' ');
    },
  },
  'the list has the time of the replaced upload': {
    prepare: lateOnMoodle,
    happen(term) {
      change(term, { listed: [], previous: { submitted: null, isLate: null } });
      adasRow(term).submitted = timeOf('2A', 0);
      term.lists = term.story.lists;
    },
    advice: REGRADE,
    isAboutPoints: true,
  },
  'a later upload has only a report': {
    prepare: lateOnMoodle,
    happen(term) {
      change(term, { listed: [], hasSkippedUpload: true, later: [null] });
      adasRow(term).submitted = timeOf('2A', 5);
      term.lists = term.story.lists;
    },
    advice: /Add a list with the time of the graded upload/,
    isAboutPoints: true,
  },
  'a resubmission came after the download': {
    prepare: lateOnMoodle,
    happen(term) {
      change(term, { listed: [], submitted: timeOf('2A', 0), stalls: { '2A': 4 } });
      term.lists = term.story.lists;
    },
    advice: REGRADE,
    isAboutPoints: true,
  },
  'the only upload came after the download': {
    prepare: late,
    happen(term) {
      lose(term);
      term.lists = term.story.lists;
    },
    advice: REGRADE,
    isAboutPoints: true,
  },
  'an extension is still running, and the upload has lost points': {
    prepare: late,
    happen(term) {
      const person = term.person(0, '2A');
      const row = { person, source: 'sheet.csv', submitted: null, unseen: null, isDraft: false };
      adasRow(term).extension = '2999-01-01 23:59';
      change(term, { stalls: { '2A': 3 }, listed: [{ ...row, dues: ['2999-01-01 23:59'] }] });
    },
    advice: /Wait until it has passed, and regrade/,
    isAboutPoints: true,
  },
  'an upload has two Rafts': {
    prepare: late,
    happen: (term) => change(term, { unreadable: 'several Rafts' }),
    advice: /Repair it.* class grade/,
    isAboutPoints: true,
  },
  "a stranger's upload matches a part of a name": {
    prepare(_, ada) {
      ada['2A'].isMissing = true;
      ada.entry = '';
    },
    happen: (term) =>
      change(term, { unreadable: null, match: 'partial', submitted: timeOf('2A', 0) }),
    advice: /otherwise remove it.* --whole-class/,
  },
  'an upload matches nobody': {
    prepare: late,
    happen(term) {
      lose(term);
      adasRow(term).submitted = null;
      term.records['2A'].push({ id: 'raft-final', match: 'none', submitted: timeOf('2A', 0) });
    },
    advice: /raft-final.* rename or remove each upload/s,
  },
  'a group has unknown members': {
    prepare: late,
    happen(term) {
      lose(term);
      adasRow(term).submitted = null;
      const people = [{ name: 'teamred', canvas: '99', moodle: '99' }];
      term.records['2A'].push({ id: 'teamred', people, hasUnknownMembers: true, isLate: false });
    },
    advice: /teamred.* their groups to the class list/s,
  },
  'the grading was interrupted': {
    prepare: late,
    happen: (term) => change(term, { isUngraded: true }),
    advice: /with --resume/,
  },
  'the results of an earlier lab are left out': {
    prepare(story, ada) {
      late(story, ada);
      Object.assign(story, { budgetDays: 2, isWorksheet: false, namesFolders: true });
      ada['2B'] = { ...ada['2A'] };
    },
    happen(term) {
      term.folders = { b: ['2B'], c: ['2C'] };
    },
    advice: /Grade lab 2A. If you name folders of results, name its folder too/,
  },
  'one grading has labs with different due dates': {
    happen(term) {
      term.folders = { a: ['2A', '2B'], c: ['2C'] };
    },
    advice: /^error: .* a grading for each date/m,
  },
  'a lab was graded twice': {
    prepare: (story) => void Object.assign(story, { namesFolders: false }),
    happen(term) {
      term.folders = { ...term.folders, d: ['2A'] };
    },
    advice: /^error: Both a and d .* Move the one that must not count/m,
  },
  'late extra credit makes the required lab late': {
    prepare(story, ada) {
      Object.assign(story, { platform: 'moodle', isWorksheet: false });
      for (const one of story.students) one['2C'].isMissing = true;
      Object.assign(ada['2B'], { isMissing: false, daysLate: 0, extension: 'none' });
    },
    happen(term) {
      const labs = {
        ...(term.course['labs'] as object),
        '2C': { due: '2026-10-10 23:59 Europe/Berlin', weight: 0.2 },
      };
      term.course = { ...term.course, labs };
      term.folders = { a: ['2A'], b: ['2B', '2C'] };
      // Nobody else has tried the extra credit.
      term.records['2B'] = term.records['2B'].map((one) => ({
        ...one,
        stalls: { ...one.stalls, '2C': 4 },
      }));
      const earlier = [{ submitted: timeOf('2B', 0), isLate: null }];
      change(term, { listed: [], submitted: timeOf('2B', 4), earlier, stalls: { '2C': 3 } }, '2B');
    },
    advice: /class grade .* --attempt best/,
  },
  'extra credit exceeds the column': {
    prepare(story, ada) {
      Object.assign(story, { platform: 'moodle', isWorksheet: false, aboveMaximum: 'cap' });
      const perfect = { isMissing: false, stalls: 0, daysLate: 0, correction: 0 };
      for (const lab of [ada['2B'], ada['2C']]) Object.assign(lab, perfect);
    },
    happen(term) {
      term.course = { ...term.course, aboveMaximum: undefined };
    },
    advice: /^error: .* add "aboveMaximum: (\w+)" to the course file/m,
    follow(term, [, aboveMaximum]) {
      term.course = { ...term.course, aboveMaximum };
    },
  },
  'the worksheet has another maximum than the column': {
    prepare: (story) => void Object.assign(story, { platform: 'moodle', isWorksheet: true }),
    happen(term) {
      term.worksheetMaximum = 100;
    },
    advice: /^error: .* maximum grade 100.00, but the course gives "Elections" 20 points/m,
  },
  'the worksheet cannot change a grade': {
    prepare(story, ada) {
      lateOnMoodle(story, ada);
      story.isWorksheet = true;
    },
    happen(term) {
      adasRow(term).isLocked = true;
    },
    advice: /with --export <csv>/,
    follow(term) {
      term.isWorksheet = false;
    },
  },
  'a correction was pasted twice': {
    prepare(story, ada) {
      late(story, ada);
      ada['2A'].correction = -10;
    },
    happen: (term) => void term.corrections.push('Ada Quill,2A,-10,style'),
    advice: /^error: .* repeats the correction .* remove one/m,
    follow: (term) => void term.corrections.pop(),
  },
};

/** Returns the term of a story with a mishap. */
export function withMishap(drawn: TermStory, mishap: Mishap): StoryTerm {
  const story = structuredClone(drawn);
  mishap.prepare?.(story, story.students[0] ?? expect.fail('no student'));
  const term = new StoryTerm(story);
  mishap.happen(term);
  return term;
}

/** Returns the term after the instructor has followed the advice, or has set Ada's points with a correction. */
export function settled(
  term: StoryTerm,
  mishap: Mishap,
  { advice, byCorrection }: { readonly advice: RegExpExecArray; readonly byCorrection: boolean },
): StoryTerm {
  // A lab with a correction takes no days from the budget that it has not taken before.
  if (byCorrection && mishap.isAboutPoints && term.story.budgetDays === 0) {
    term.corrections.push(`ada,2A,=${rightPoints(term.story, 0)['2A']},by hand`);
    return term;
  }
  if (mishap.follow !== undefined) {
    mishap.follow(term, advice);
    return term;
  }
  const tidy = new StoryTerm(term.story);
  tidy.entries.splice(0, Infinity, ...term.entries);
  return tidy;
}
