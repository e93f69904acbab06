import { expect, it } from 'vitest';
import { decimalMarkOf, numbersIn } from './numbers.ts';

it.each<[string, ...number[]]>([
  ['20', 20],
  ['12,50', 12.5],
  ['0.125', 0.125],
  [',5', 0.5],
  ['−2,5', -2.5],
  ['1000.000', 1000],
  ['1,000.00', 1000],
  ['1.000,00', 1000],
  ['1,000,000', 1e6],
  ['1,00,000', 1e5],
  ["1'000", 1000],
  ['１２', 12],
  ['1,5E+03', 1500],
  ['1,000', 1000, 1],
  ['12.500', 12500, 12.5],
  [''],
  ['.'],
  ['B+'],
  ['85%'],
  ['10 20'],
  ['1.2.3'],
  ['1,00.0'],
  ['1 000,000,000'],
])('reads %j', (text, ...values) => {
  expect(numbersIn(text)).toEqual(values);
});

it.each('en de de-CH fr fr-CH es pt-PT sv pl ru en-IN'.split(' '))('reads %s', (locale) => {
  const { format } = new Intl.NumberFormat(locale, { minimumFractionDigits: 2 });
  const values = [0.5, -12.25, 1000, 12345.5, 1234567];
  expect(values.flatMap((value) => numbersIn(format(value)))).toEqual(values);
});

it('takes the decimal mark from other numbers, if they agree', () => {
  expect(numbersIn('1,000', decimalMarkOf(['7', 'EX', '12.5']))).toEqual([1000]);
  expect(numbersIn('1,000', decimalMarkOf(['0,500']))).toEqual([1]);
  expect(numbersIn('1,000', decimalMarkOf(['12.5', '12,5']))).toEqual([1000, 1]);
  expect(numbersIn('1,000', decimalMarkOf(['7', '1 000', '2.000']))).toEqual([1000, 1]);
});
