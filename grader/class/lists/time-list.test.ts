import { describe, expect, it } from 'vitest';
import { type DateOrder, readTime } from '../times.ts';
import { readTimeList } from './time-list.ts';

/** Returns the times of a list in UTC, to the minute. */
function timesIn(text: string, dateOrder?: DateOrder): readonly (string | null)[] {
  return readTimeList(Buffer.from(text), 'times.csv', { dateOrder }).rows.map(({ submitted }) =>
    submitted === null ? null : new Date(readTime(submitted, 'Z')).toISOString().slice(0, 16),
  );
}

const BOTH = ['2026-12-02T08:00', '2026-11-30T22:15'];

it.each([
  'login,submitted\nal,02.12.2026 08:00\nbl,30.11.2026 22:15',
  'al,12/2/26 8:00 AM\nbl,11/30/26 10:15 PM',
  'al;2.12.2026 9.00 CET\nbl;30.11.2026 17:15 EST',
])('one date settles the order of the others: %j', (text) => {
  expect(timesIn(text)).toEqual(BOTH);
});

it('takes the order by option', () => {
  expect(timesIn('al,02.12.26 08:00\nbl,30.11.26 22:15', 'dmy')).toEqual(BOTH);
  expect(() => timesIn('al,30.11.2026', 'mdy')).toThrow('does not have the order mdy');
});

it('takes the time of each attempt, and no time from a remark', () => {
  const text = 'username,datetime\nal,2026-12-02T08:00Z\nal,2026-11-30T22:15Z\nbl,not submitted';
  expect(timesIn(text)).toEqual([...BOTH, null]);
});

it.each([
  [
    'al,02.12.2026',
    'times.csv, line 1, column 2: the time "02.12.2026" can begin with the day or with the month; add --date-order dmy or --date-order mdy',
  ],
  [
    'al,30/11/2026\nbl,11/30/2026\ncy,1/2/2026',
    '"30/11/2026" in line 1 and "11/30/2026" in line 2',
  ],
  ['al,2026-11-30\nbl,2026-11-31', 'line 2, column 2: the time "2026-11-31" does not exist'],
  ['login,Wakati\nal,2026-11-30', 'if it is in "Wakati", add --columns submitted=2'],
])('does not guess the times in %j', (text, says) => {
  expect(() => timesIn(text)).toThrow(says);
});

it('keeps the zone of a date without a time of day', () => {
  expect(timesIn('al,2026-12-01-05:00\nbl,2026-12-01 Asia/Tokyo')).toEqual([
    '2026-12-01T05:00',
    '2026-11-30T15:00',
  ]);
});

it.each([
  'Username,Date,Time\nal,2026-12-02,08:00:00\nbl,2026-11-30,22:15:00',
  'Username,Submission time,Submission date\nal,8:00 AM,12/2/2026\nbl,10:15 PM,11/30/2026',
  'Login;Datum;Uhrzeit\nal;2.12.2026;8.00 Uhr\nbl;30.11.2026;22.15 Uhr',
  'Login;Date;Heure\nal;2/12/2026;8h00\nbl;30/11/2026;22h15',
  'Login,Date,Time\nal,2026-12-02 00:00:00,09:00+01:00\nbl,2026-11-30 22:15:10,22:15',
  'Login,Due,Time,Submitted,Time\nal,2026-11-01,23:59,2026-12-02,8:00\nbl,2026-11-01,23:59,2026-11-30,22:15',
  'Login,Submitted,Time\nal,2026-12-02 08:00,0:03\nbl,2026-11-30 22:15,0:04',
  'al,2026-12-02,8:00\nbl,2026-11-30,22:15',
])('finds the time of day of each date in %j', (text) => {
  expect(timesIn(text)).toEqual(BOTH);
});

it.each([
  ['Login,Time\nal,22:15', 'has times of day in "Time", but no dates'],
  ['Login,Time,Siku\nal,22:15,2026-11-30', 'add --columns submitted=3'],
  ['Login,Submitted,Due date,Time\nal,2026-11-30,2026-11-29,12:00', '--columns clock='],
  ['Login,Date,Duration\nal,2026-11-30,2:15', 'add --columns clock=3'],
  [
    'Login,Date,Time\nal,2026-11-30,8:00\nbl,,9:00',
    'line 3, column 2: the time "9:00" has no date',
  ],
  ['Login,Date,Time\nal,2026-11-30 12:00,8:00', 'has another time of day than "8:00"'],
  ['Login,Date,Time\nal,2026-11-30,25:00', 'does not exist'],
  ['Login,Date,Score\nal,2026-11-30,#DIV/0!\nbl,#REF!,1', 'line 3, column 2: "#REF!" is the error'],
])('refuses %j', (text, says) => {
  expect(() => timesIn(text)).toThrow(says);
});

it('takes the column of the time of day by option', () => {
  const bytes = Buffer.from('Login,Date,Saa\nal,2026-11-30,22:15');
  const times = ['Saa', 'none'].map(
    (clock) =>
      readTimeList(bytes, 'list', { columns: new Map([['clock', clock]]) }).rows[0]?.submitted,
  );
  expect(times).toEqual(['2026-11-30 22:15', '2026-11-30']);
});

describe('a list in which nobody has handed in', () => {
  const DATE = '4 December 2026 11:59 PM';
  const HEADINGS = [
    'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)',
    'Tunniste,Koko nimi,Tila,Arviointi,Enimmäisarvosana,Voi muuttaa,Muokattu (palautus),Muokattu (arviointi)',
  ];
  const rowsIn = (text: string) => readTimeList(Buffer.from(text), 'times.csv').rows;

  it.each(HEADINGS)('keeps an extension, under %s', (head) => {
    const row = `Participant 7,Ada Quill,No submission - Extension granted until: ${DATE},,20.00,Yes,-,-`;
    expect(rowsIn(`${head}\n${row}`)).toMatchObject([{ submitted: null, dues: [DATE] }]);
  });

  it.each(HEADINGS)('takes no time or due date from the time of a grade, under %s', (head) => {
    const row = `Participant 7,Ada Quill,No submission,0.00,20.00,Yes,-,${DATE}`;
    expect(rowsIn(`${head}\n${row}`)).toMatchObject([{ submitted: null, dues: [] }]);
  });

  it('keeps a column of due dates', () => {
    expect(rowsIn('login,submitted,due\nal,,2026-12-04')).toMatchObject([
      { submitted: null, dues: ['2026-12-04'] },
    ]);
  });

  it('is still asked about dates under an unknown heading', () => {
    expect(() => rowsIn('login,submitted,due,Wakati\nal,,2026-12-04,2026-11-30')).toThrow(
      'if it is in "Wakati", add --columns submitted=4',
    );
  });
});
