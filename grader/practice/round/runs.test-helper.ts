/** The ways in which a run can end, as parts of its result. */
const rule = { id: 'rule', sentence: 'A rule.', paper: '§0' };
export const RUNS = {
  passed: { verdict: 'passed' },
  unsafe: { verdict: 'wrong', rule: { ...rule, caps: true } },
  stall: { verdict: 'no progress' },
  wasteful: { verdict: 'wrong', rule: { ...rule, caps: false } },
  habit: { verdict: 'wrong', rule: { ...rule, caps: false }, harmless: ['rule'], isExcused: true },
  killed: { verdict: 'out of budget', unfinished: 'killed' },
  stub: { verdict: 'not written yet' },
} as const;
