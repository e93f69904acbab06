import { describe, expect, it } from 'vitest';
import { sample } from '../../grade/formats/samples.test-helper.ts';
import type { StoredSubmission } from '../directory.ts';
import type { Person } from '../formats/person.ts';
import { NOTHING } from '../intake/open-submission.ts';
import { classListOf } from '../lists/class-list.ts';
import { readTable } from '../lists/table.ts';
import { stored } from '../samples.test-helper.ts';
import { accountsFor, gradingFor } from './accounts.test-helper.ts';
import { Facts } from './facts.ts';
import { readExportSheet, writeImport } from './fill-export.ts';
import { linesOf } from './lines.ts';
import { describeDoubts, stateColumns, waitingCells } from './reasons.ts';
import type { TargetChoice } from './targets.ts';

interface FillOptions extends TargetChoice {
  readonly to: string;
  /** The submissions of a second grading. */
  readonly second: readonly StoredSubmission[];
  readonly replace: readonly string[];
}

/** A student with these points, of 100, in labs 2A and 2B. `null` if nothing was handed in. */
function student(person: Person, ...points: readonly (number | null)[]): StoredSubmission {
  const labs = sample()
    .labs.slice(0, points.length)
    .map((lab, at) => ({ ...lab, points: 100, earned: points[at] ?? 0 }));
  const submission = stored(person.login ?? person.name ?? '', { ...sample(), labs });
  return { ...submission, people: [person], unreadable: points[0] === null ? NOTHING : null };
}

function fill(all: readonly StoredSubmission[], text: string, options: Partial<FillOptions> = {}) {
  const list = classListOf(readTable(Buffer.from(text), 'export.csv'));
  const [facts, both] = [new Facts(), options.second ? [all, options.second] : [all]];
  const gradings = both.map(gradingFor);
  const choice = {
    wanted: [],
    outOf: null,
    selected: gradings.flatMap(({ labs }) => labs),
    ...options,
  };
  const sheet = readExportSheet(list, choice, options.to);
  const rules = {
    gradings,
    excess: 'allow',
    replaced: new Set(options.replace),
  } as const;
  const { document, lines } = writeImport(
    sheet,
    linesOf(accountsFor(both), sheet, { rules, facts }),
    facts,
  );
  stateColumns(lines, facts);
  return {
    file: document.replaceAll('\r\n', '\n').trimEnd(),
    facts: facts.lines(),
    doubts: describeDoubts(waitingCells(lines), ({ id }) => id).join('\n'),
  };
}

const into = (column: string, ...labs: readonly string[]) => ({ column, labs, points: null });
const ada = student({ login: 'al', email: 'ada@example.edu' }, 62.5);

const CANVAS = `Student,ID,SIS User ID,SIS Login ID,Section,Quiz (5),Raft lab 2A (98),Current Score
,,,,,,Manual Posting,
    Points Possible,,,,,10.00,20.00,(read only)
"Lovelace, Ada",1,S1,al,A,9,,90
"Li, Bo",2,S2,bl,A,8,15.00,80
"Li, Bo",3,S3,bl2,A,8,,80
"Quist, Cleo",4,S4,cq,A,7,EX,70`;

const MOODLE = `First name,Last name,ID number,Institution,Email address,Assignment: Lab 2A (Real),Assignment: Lab 2A (Percentage),Course total (Real),Last downloaded from this course
Ada,Lovelace,,,ada@example.edu,-,-,-,1790000000`;

describe('grades go into the column and scale of', () => {
  it('Canvas', () => {
    expect(
      fill([ada], CANVAS).file,
    ).toBe(`Student,ID,SIS User ID,SIS Login ID,Section,Raft lab 2A (98)
Points Possible,,,,,20
"Lovelace, Ada",1,S1,al,A,12.5`);
  });

  it('Moodle', () => {
    expect(fill([ada], MOODLE, { outOf: 20 }).file).toBe(
      'Last name,First name,Email address,Assignment: Lab 2A (Real),Last downloaded from this course\nLovelace,Ada,ada@example.edu,12.5,1790000000',
    );
    expect(() => fill([ada], MOODLE)).toThrow('add --out-of');
  });

  it.each(['Total Pts: 20 Score', 'Puntos totales: 20 Puntuación'])('Blackboard: %s', (points) => {
    const text = `Last Name\tUsername\tAvailability\tLab 2A total [Total Pts: up to 20 Score] |7\tLab 2A [${points}] |8
Lovelace\tal\tYes\t\tNeeds Grading`;
    expect(fill([ada], text).file).toBe(
      `Last Name,Username,Lab 2A [${points}] |8\nLovelace,al,12.5`,
    );
  });

  it.each([',', '\t'])('Blackboard Ultra, with %j between the cells', (delimiter) => {
    const column = 'Lab 2A [Total Pts: 20 Score] |8';
    const rows = [
      ['Last Name', 'First Name', 'Username', 'Student ID', 'Last Access', 'Availability', column],
      ['Lovelace', 'Ada', 'al', '', '2026-11-30 22:15:00', 'Yes', 'Needs Grading(15.00)'],
    ];
    const text = rows.map((cells) => cells.map((cell) => `"${cell}"`).join(delimiter)).join('\n');
    const { file } = fill([ada], text, { replace: ['al'] });
    expect(file).toBe(`Last Name,First Name,Username,${column}\nLovelace,Ada,al,12.5`);
    expect(fill([ada], text).doubts).toContain('15.00 there, 12.5 here');
  });

  it('Brightspace', () => {
    const column = 'Lab 2A Points Grade <Numeric MaxPoints:20 Weight:10>';
    const text = `OrgDefinedId,Username,Email,${column},End-of-Line Indicator\n#001,#al,,,#`;
    expect(fill([ada], text).file).toBe(
      `OrgDefinedId,Username,${column},End-of-Line Indicator\n#001,#al,12.5,#`,
    );
  });
});

describe('an import', () => {
  it('keeps the grades of others, and names the students who are on only one side', () => {
    const all = [
      ada,
      student({ login: 'bl' }, null),
      student({ login: 'cq' }, 50),
      student({ login: 'eve' }, 1),
    ];
    const { file, facts, doubts } = fill(all, CANVAS);
    expect(file).toBe(fill([ada], CANVAS).file);
    expect(doubts).toBe('');
    expect(facts).toEqual(
      [
        '"Raft lab 2A" gets 1 grade for lab 2A, out of 20 points.',
        'Kept in "Raft lab 2A": Li, Bo (bl) 15.00, Quist, Cleo (cq) EX.',
        'Without results for "Raft lab 2A": Li, Bo (bl2).',
      ].toSpliced(0, 0, 'Graded, but not in export.csv: eve.'),
    );
  });

  it('replaces an entry only on request, and gives 0 for a missing submission', () => {
    const all = [student({ login: 'bl' }, 100), student({ login: 'al' }, null)];
    const { file, doubts } = fill(all, CANVAS);
    expect(file).toMatch(/,20\n.*al,A,0$/);
    expect(doubts).toMatch(/15.00 there, 20 here\n.*keep: \{ bl: \[2A\] \}.* --replace bl$/m);
    expect(fill(all, CANVAS, { replace: ['bl'] }).file).toMatch(/al,A,0\n.*bl,A,20$/);
  });

  it('gives no 0 for an attempt that Blackboard has, and the results lack', () => {
    const text = 'Username,Lab 2A [Total Pts: 20 Score] |8\nal,\nbl,Needs Grading';
    const { file, doubts } = fill([ada, student({ login: 'bl' }, null)], text);
    expect(file).not.toContain('bl');
    expect(doubts).toContain('an upload that the results lack');
  });

  it("gives nobody the points of an upload with a part of their name, or another's number", () => {
    const all = [
      ada,
      { ...student({}, 100), id: 'Bo Jones' },
      student({ login: 'bl2', student: 'S9' }, 9),
    ];
    const { file, doubts } = fill(all, CANVAS.replace(',bl,A,8,15.00', ',bo,A,8,'));
    expect(file).toBe(fill([ada], CANVAS).file);
    expect(doubts).toMatch(/no certain row.*the upload Bo Jones.*the upload bl2/s);
  });

  it('tells two columns of one name apart by their places', () => {
    const text = MOODLE.replace('(Percentage)', '(Real)').replace('-,-', '3,-');
    const choose = (column: string) =>
      fill([ada], text, { outOf: 20, wanted: [into(column, '2A')] });
    expect(() => choose('Lab 2A')).toThrow('name one as "#6" or "#7"');
    expect(choose('#6').doubts).toContain('3 there');
    expect(choose('#7').file).toContain(',12.5,');
  });

  it('gives namesakes neither a guessed grade nor a 0', () => {
    const all = [ada, student({ name: 'Bo Li' }, 100), student({ login: 'bl2' }, null)];
    expect(fill(all, CANVAS).file).toBe(fill([ada], CANVAS).file);
  });

  it('adds up labs, and leaves out unchanged columns, and each row with an empty cell', () => {
    const all = [student({ login: 'al' }, 100, 90), student({ login: 'bl2' }, 50, 50)];
    expect(fill(all, CANVAS, { wanted: [into('98', '2A', '2B')] }).file).toMatch(
      /al,A,19\n.*bl2,A,10$/,
    );
    const wanted = [into('raft lab 2a', '2A'), into('Quiz', '2B')];
    expect(fill(all, CANVAS, { wanted }).file).toMatch(/\(98\)\n.*\n.*al,A,20\n.*bl2,A,10$/);
    const { file, doubts } = fill(all, CANVAS.replace('al,A,9', 'al,A,'), { wanted });
    expect(file).toMatch(/,20,10\n.*al,A,20,9$/);
    expect(doubts).toMatch(/\(bl2\), lab 2A\nImport this column by itself: add --lab 2A$/m);
  });

  it.each<readonly [string, Partial<FillOptions>, string]>([
    [
      CANVAS.replace('lab 2A', 'elections'),
      {},
      'add --into <column> with one of these: "Quiz", "Raft elections"',
    ],
    [CANVAS.replace('Quiz', 'Quiz 2A'), {}, 'cannot tell the column for lab 2A'],
    [CANVAS.replace('lab 2A', 'labs 2A and 2B'), {}, 'cannot tell the column for lab 2A'],
    [CANVAS, { wanted: [into('Current Score', '2A')] }, 'has no column "Current Score" for points'],
    [CANVAS, { wanted: [into('98', '2A', '2B')] }, 'needs lab 2A + 2B'],
    [CANVAS, { outOf: 100 }, 'has 20 points in export.csv, not 100'],
    [CANVAS, { to: 'moodle' }, 'use --to canvas'],
    [CANVAS.replace(',al,', ',zz,'), {}, 'nobody in export.csv has results'],
  ])('is refused if in doubt: %#', (text, options, says) => {
    expect(() => fill([ada], text, options)).toThrow(says);
  });
});

describe('the points of a column', () => {
  const canvas = (points: string): string => CANVAS.replace('20.00', `"${points}"`);
  const whole = (points: string): string => canvas(points).replaceAll('.00,', ',');

  it.each([
    ['20.000', '10.5'],
    ['1, 000', ''],
    ['1\u066C000', ''],
  ])('are not guessed from %s beside the grade "%s"', (points, grade) => {
    const text = `Username\tLab 2A [Total Pts: ${points} Score] |8\nal\t${grade}`;
    expect(() => fill([ada], text)).toThrow('--out-of');
  });

  it.each(['1,000', '1.000', '1 000', '1\u202F000', "1'000", '1,000.00'])('can be %s', (points) => {
    for (const heading of [
      `Lab 2A [Total Pts: ${points} Score] |8`,
      `Lab 2A Points Grade <Numeric MaxPoints:${points} Weight:10>`,
    ]) {
      const text = `Username\t${heading}\nal\t`;
      expect(fill([ada], text).file).toMatch(/\nal,625$/);
      expect(fill([ada], text, { outOf: 1000 }).file).toMatch(/\nal,625$/);
    }
  });

  it('have the decimal mark of the other numbers, or need --out-of', () => {
    expect(fill([ada], canvas('1,000')).file).toMatch(/,1000\n.*,625$/);
    expect(() => fill([ada], whole('1,000'))).toThrow(
      '"Raft lab 2A" has "1,000" points in export.csv, which can mean 1000 or 1; add --out-of 1000 or --out-of 1',
    );
    expect(fill([ada], whole('1,000'), { outOf: 1000 }).file).toMatch(/,625$/);
    expect(() => fill([ada], whole('20 pts'))).toThrow(
      '"20 pts" points in export.csv, which is not',
    );
  });
});

describe('an earlier entry', () => {
  const withMark = (mark: string): string => CANVAS.replace('al,A,9,', `al,A,9,"${mark}"`);

  it.each(['B+', 'absent', '85%', 'TBD', '1,000', '12', '0'])('%s is a doubt', (mark) => {
    const { file, doubts } = fill([ada], withMark(mark));
    expect(file).not.toContain('Lovelace');
    expect(doubts).toContain(`Lovelace, Ada (al), lab 2A: ${mark} there, 12.5 here`);
  });

  it.each(['-', 'Needs Grading', 'Needs Marking'])('%s is none', (mark) => {
    expect(fill([ada], withMark(mark)).file).toMatch(/al,A,12.5$/);
  });

  it.each(['12,50', 'Needs Grading(12.50)'])('%s is equal, and stays', (mark) => {
    expect(fill([ada], withMark(mark))).toMatchObject({
      file: expect.not.stringContaining('Lovelace'),
      doubts: '',
    });
  });

  it.each(['N/A', 'EX', 'entschuldigt'])('%s stays', (mark) => {
    const { file, facts } = fill([ada], withMark(mark), { replace: ['al'] });
    expect(file).not.toContain('Lovelace');
    expect(facts[1]).toContain(`Kept in "Raft lab 2A": Lovelace, Ada (al) ${mark}`);
  });

  it('keeps its value beside a new grade', () => {
    const all = [student({ login: 'al' }, 50), student({ login: 'bl2' }, 50)];
    const { results, ...other } = student({ login: 'bl2' }, 0, 50);
    const second = [{ ...other, results: { ...results, labs: results.labs.slice(1) } }];
    const wanted = [into('Quiz', '2A'), into('98', '2B')];
    const options = { wanted, second, replace: ['al', 'bl2'] };
    expect(fill(all, withMark('1,000'), options).file).toContain('al,A,5,1000\n');
    expect(fill(all, withMark('N/A'), options).file).toContain('al,A,5,N/A\n');
    const ambiguous = fill(all, withMark('1,000').replaceAll('.00,', ','), options);
    expect(ambiguous.file).not.toContain('Lovelace');
    expect(ambiguous.doubts).toContain('add --lab 2A');
  });
});

describe('the time of a Moodle export', () => {
  const filled = (text: string) => fill([ada], text, { outOf: 20 });

  it('stays in any language, and loses the separators of a spreadsheet', () => {
    const text = MOODLE.replace(/Last downloaded.*/, 'Zuletzt aus diesem Kurs geladen');
    expect(filled(text.replace('1790000000', '1.790.000.000')).file).toMatch(
      /,Zuletzt aus diesem Kurs geladen\n.*,12\.5,1790000000$/,
    );
  });

  it('is missed aloud', () => {
    expect(() => filled(MOODLE.replace('1790000000', '1.79E+09'))).toThrow(
      'line 2, column 9: "1.79E+09" is not the exact time of the export',
    );
    expect(filled(MOODLE.replace(/,[^,\n]*$/gm, '')).facts[0]).toContain(
      'has no column "Last downloaded from this course"',
    );
  });
});
