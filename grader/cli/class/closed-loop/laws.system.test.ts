/** The laws of a term on one drawn term of each platform, and a fault that each law finds. The exam checks many terms. */
import { statSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import type { EntryOrigin } from '../../../class/gradebook/cell.ts';
import * as platformDue from '../../../class/gradebook/late/platform-due.ts';
import * as merge from '../../../class/gradebook/merge.ts';
import * as partners from '../../../class/gradebook/partners.ts';
import * as place from '../../../class/term-file/place.ts';
import * as recording from '../../../class/term-file/record-grading.ts';
import * as outdated from '../../../class/uploads/outdated-uploads.ts';
import type {
  CourseSetup,
  LoopAssignment,
  LoopEvent,
  LoopRound,
} from './drawn-terms.test-helper.ts';
import { withoutProcesses } from './instructor.test-helper.ts';
import { lawsHold, playTerm } from './laws.test-helper.ts';

withoutProcesses();

it.each(['Canvas deducts', "the kit deducts for Moodle's worksheet"] as const)(
  'the laws hold if %s',
  (setup) => lawsHold(setup, 1),
);

type EventKind = LoopEvent['kind'];

interface LoopStory {
  /** The events of each round. They happen to Bob, who has two failures, unless `student` names another. */
  readonly events: readonly (EventKind | readonly EventKind[])[];
  readonly student?: number;
  readonly setup?: CourseSetup;
  /** Makes Cyd his partner. */
  readonly hasGroup?: boolean;
  readonly last?: Partial<LoopRound>;
}

function play({ events, student = 1, setup, hasGroup = false, last }: LoopStory): Promise<void> {
  const round = (at: number): LoopRound => ({
    events: [events[at] ?? 'join'].flat().map((kind) => ({ kind, student, failures: 0, entry: 0 })),
    ...{ isImported: true, gradesOlderDownload: at > 0, namesOlderFiles: null },
    ...{ mishap: 'none', dates: 5 },
  });
  const rounds: LoopAssignment['rounds'] = [round(0), round(1), { ...round(2), ...last }];
  return playTerm(setup ?? 'Canvas deducts', {
    '2A': { punctual: [0, 2, null, 0], hasGroup, rounds },
  });
}

/** Lets the merge give another origin to each entry that has one of this kind. */
function traceAs(kind: EntryOrigin['kind'], origin: EntryOrigin): void {
  const { traceEntries } = merge;
  vi.spyOn(merge, 'traceEntries').mockImplementation((...given) =>
    traceEntries(...given).map((one) => (one.origin.kind === kind ? { ...one, origin } : one)),
  );
}

const BY_HAND = { kind: 'other', grade: undefined } as const;
const { holdBackGroups } = partners;
const { studentDueDate } = platformDue;
const ON_MOODLE = "the kit deducts for Moodle's gradebook";
const LAST_MINUTE = { events: ['join', 'join', 'upload'], student: 2 } as const;

/** Each fault, a story that shows it, and the law that it breaks. */
const FAULTS: Readonly<Record<string, readonly [() => unknown, LoopStory, string]>> = {
  'takes the date of a file for the time of a download': [
    () =>
      vi.spyOn(recording, 'statedTime').mockImplementation(() => statSync('course.yaml').mtimeMs),
    LAST_MINUTE,
    'a 0 without proof',
  ],
  'needs no proof for a 0': [
    () => vi.spyOn(recording, 'statedTime').mockReturnValue(Infinity),
    LAST_MINUTE,
    'a 0 without proof',
  ],
  'believes a list that has returned': [
    () =>
      vi.spyOn(platformDue, 'studentDueDate').mockImplementation((due, granted, rows) =>
        studentDueDate(
          due,
          granted,
          rows.map((row) => ({ ...row, otherDues: undefined })),
        ),
      ),
    { events: ['upload', 'extension'], student: 2, setup: ON_MOODLE },
    'a wrong cell',
  ],
  'believes a file that lacks an entry by hand': [
    () => traceAs('earlier', BY_HAND),
    { events: ['join', 'entry'], last: { namesOlderFiles: 0 } },
    'after an old file',
  ],
  'takes a lowered entry for its own': [
    () => traceAs('other', { kind: 'own' }),
    { events: ['upload', ['deduction', 'correction']] },
    'a wrong cell',
  ],
  'forgets its own entry': [
    () => traceAs('own', BY_HAND),
    { events: ['join', 'repair'] },
    'a needless doubt',
  ],
  "overlooks the class's due date": [
    () => vi.spyOn(platformDue, 'otherClassDate').mockReturnValue(null),
    { events: ['due date moves', 'upload'], setup: "the kit deducts for Moodle's worksheet" },
    'a wrong cell',
  ],
  'does not miss its term.json': [
    () => vi.spyOn(place, 'withLostFacts').mockResolvedValue([]),
    { events: [], last: { mishap: 'loss' } },
    'an unnoticed loss',
  ],
  'decides the cells of partners one by one': [
    () =>
      vi.spyOn(partners, 'holdBackGroups').mockImplementation((all) => all.map(({ cell }) => cell)),
    { events: ['correction'], hasGroup: true },
    'a wrong cell',
  ],
  'lets a new download undo a repair': [
    () => vi.spyOn(outdated, 'findOutdated').mockResolvedValue([]),
    { events: ['repair'] },
    'a wrong cell',
  ],
  'ignores gradedIndividually': [
    () =>
      vi.spyOn(partners, 'holdBackGroups').mockImplementation((all) => holdBackGroups(all, ['2A'])),
    { events: ['correction'], hasGroup: true },
    'a doubt is left',
  ],
};

describe('a law fails if the kit', () => {
  it.each(Object.entries(FAULTS))('%s', async (_, [addFault, story, law]) => {
    await play(story);
    addFault();
    await expect(play(story)).rejects.toThrow(law);
  });
});
