import { expect, it } from 'vitest';
import { readTime } from './times.ts';

it.each([
  '2026-11-30T23:15:00+01:00',
  '2026-11-30T22:15:00.000Z',
  '2026-11-30 22:15:00 UTC',
  '2026-11-30 14:15:00.000000000 -08:00',
  '2026-11-30 17:15 EST',
  '2026-11-30 23:15 CET',
  '2026-11-30 17:15 America/New_York',
  '30.11.2026 19:15 (America/Argentina/Buenos_Aires)',
  '2026-12-01T03:45:00+05:30[Asia/Kolkata]',
  '2026-12-01 07:15 JST',
  '30.11.2026, 23.15 Uhr',
  '30/11/2026 23h15',
  '2026-11-30T23:15:00',
  '11/30/26 23:15',
  '23:15 2026-11-30',
  '23:15 30-Nov-2026',
  '2026-11-30 22:15:00 +0000 UTC',
  '2026-12-01 00:15:00+02',
  '2026-12-01 00:15 UTC +02:00',
  '2026/11/30 5:15:00 PM GMT-5',
  '2026/11/30 5:15 PM -05:00',
  'Mon Nov 30 2026 17:15:00 GMT-0500 (Eastern Standard Time)',
  'segunda-feira, 30 nov. 2026, 23:15',
  'Mo., 30. Nov. 2026, 23:15',
  '30.11.2026 23:15',
  'Mon Nov 30 23:15:00 2026 +0100',
  'Mon Nov 30 2026 23:15:00 GMT+0100',
  'Nov 30, 2026 at 11:15pm',
  'Monday, 30 November 2026, 11:15 PM',
  'Montag, 30. November 2026, 23:15',
  'lunes, 30 de noviembre de 2026, 11:15 p. m.',
  'maanantai, 30. marraskuuta 2026, 23:15',
  '2026年 11月 30日(月曜日) 23:15',
])('reads %s', (text) => {
  expect(readTime(text, '+01:00')).toBe(Date.UTC(2026, 10, 30, 22, 15));
  expect(readTime(text, 'Europe/Berlin')).toBe(Date.UTC(2026, 10, 30, 22, 15));
});

it.each('en-GB ca cs da de el es fi fr hr hu id it ja ko nb nl pl pt ro ru sv tr uk zh'.split(' '))(
  'reads every day of a year in the language %s',
  (locale) => {
    const { format } = new Intl.DateTimeFormat(locale, { dateStyle: 'full', timeZone: 'UTC' });
    const days = Array.from({ length: 366 }, (_, day) => Date.UTC(2028, 0, day + 1, 9, 5));
    expect(days.map((day) => readTime(`${format(day)}, 9:05`, 'Z'))).toEqual(days);
  },
);

it.each([
  ['01.12.2026 10:00', 'with the day or with the month'],
  ['1/12/26 10:00', 'with the day or with the month'],
  ['23:59 03.12.2026', 'with the day or with the month'],
  ['26-11-30 10:00', 'with the day or with the year'],
  ['Dec 3 23:59 +0100', 'has no year'],
  ['Dec 1 10:00', 'has no year'],
  ['2026-02-30 10:00', 'does not exist'],
  ['2026-13-01 10:00', 'does not exist'],
  ['2026-11-30 25:00', 'does not exist'],
  ['2026-11-30 10:00 IST', 'the time zone IST, which is unknown or has several meanings'],
  ['2026年11月30日 下午 11:15', 'unknown notation or language'],
  ['30. listopada 2026., 10:00', 'unknown notation or language'],
  ['2026-11-30 10:00 Europe/Bonn', 'the unknown time zone Europe/Bonn'],
  ['46356.8854166667', "is a spreadsheet's number for a date; format the column"],
  ['yesterday Z', 'unknown notation or language'],
])('does not guess what %s means', (text, says) => {
  expect(() => readTime(text, '+01:00')).toThrow(says);
});

it('does not use the time zone of the machine', () => {
  expect(() => readTime('2026-11-30T23:15:00')).toThrow('has no time zone');
});

it('takes CST for the time of China only if the due date is there', () => {
  const hourIn = (zone: string) => new Date(readTime('2026-11-30 12:00 CST', zone)).getUTCHours();
  expect(['+08:00', 'Asia/Shanghai', 'America/Chicago'].map(hourIn)).toEqual([4, 4, 18]);
});
