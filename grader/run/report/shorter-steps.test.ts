import { expect, it } from 'vitest';
import { shorterAndShorter } from './shorter-steps.ts';

const lines = [
  'The shortest run that breaks this rule: 6 steps',
  '  #1–#3: s1, s2 and s3 start',
  '  #4: s1 has an election timeout',
  '      role: follower → candidate',
  '      notes "I ask',
  '          everybody"; sets a timer',
  '  #5: s2 gets a request',
  '      votedFor: null → s1',
  '  #6: s3 gets a request',
  '      votedFor: null → s1',
  '  #7: s2 has an election timeout',
  '      role: follower → candidate',
  '  #8: s2 gets a response',
  '      role: candidate → leader',
  '  wrong: s2 became leader. It asked at #7.',
  'The servers at the end of this run:',
];

const forms = [...shorterAndShorter(lines)];

it('early steps lose all lines but the first, and then some are missing', () => {
  expect(forms[0]).toEqual(lines);
  const lengths = forms.map(({ length }) => length);
  expect(lengths).toEqual(lengths.toSorted((one, other) => other - one));
  expect(`\n${forms.at(-1)?.join('\n')}\n`).toMatchInlineSnapshot(`
    "
    The shortest run that breaks this rule: 6 steps
      #1–#3: s1, s2 and s3 start
      #4: s1 has an election timeout …
          notes "I ask
              everybody"; sets a timer
      … 2 steps
      #7: s2 has an election timeout
          role: follower → candidate
      #8: s2 gets a response
          role: candidate → leader
      wrong: s2 became leader. It asked at #7.
    The servers at the end of this run:
    "
  `);
});

it('the last step, notes, and a step that the end refers to stay whole', () => {
  for (const form of forms) {
    expect(form).toEqual(expect.arrayContaining([...lines.slice(4, 6), ...lines.slice(10)]));
  }
});

it('the ruler under a picture of calls keeps no step whole', () => {
  const picture = ['The calls:', '  c1    ├─ get() → null ─┤', '  step  #5               #6'];
  const last = [...shorterAndShorter([...lines, ...picture])].at(-1);
  expect(last).toEqual([...(forms.at(-1) ?? []), ...picture]);
});
