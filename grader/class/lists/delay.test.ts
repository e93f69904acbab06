import { expect, it } from 'vitest';
import { readTimeList } from './time-list.ts';

const HOUR_MS = 3_600_000;

function rowWith(status: string, time = '-') {
  const head = 'Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission)';
  const other = 'Participant 2,Bob Marsh,Submitted -  - ,,20.00,2026-11-30 20:00';
  const text = `${head}\nParticipant 1,Ada Quill,"${status} -  - ",,20.00,${time}\n${other}`;
  return readTimeList(Buffer.from(text), 'sheet.csv').rows[0];
}

it.each([
  ['No submission - Assignment is overdue by: 6 days 2 hours', 146 * HOUR_MS],
  ['No submission - Assignment is overdue by: 1 day', 24 * HOUR_MS],
  ['No submission - Assignment is overdue by: 6 hours 30 mins', 6.5 * HOUR_MS],
  ['No submission - Assignment is overdue by: 6 mins 36 secs', 0.11 * HOUR_MS],
  ['No submission - Assignment is overdue by: 1 year 2 days', 367 * 24 * HOUR_MS],
  ['Keine Abgabe - Abgabe ist überfällig seit: 6 Tage 2 Stunden', 146 * HOUR_MS],
  ['Pas de travail remis - Le devoir est en retard de : 6 jours 2 heures', 146 * HOUR_MS],
  ['提出なし - 課題の提出期限を次の時間過ぎています: 6 日 2 時間', 146 * HOUR_MS],
  ['Ez da ezer bidali - Zeregina berandu: 6 egun 2 ordu', undefined],
  ['No submission - Extension granted until: Thursday, 3 December 2026, 11:59 PM', undefined],
])('"%s" proves a delay of %s ms', (status, overdue) => {
  expect(rowWith(status)?.overdue).toBe(overdue);
});

it('the delay of an upload has its unit', () => {
  expect(rowWith('Submitted for grading - 20 hours 1 min late', '2026-12-03 20:00')).toMatchObject({
    lateBy: [20, 1],
    lateUnit: 'hour',
  });
});
