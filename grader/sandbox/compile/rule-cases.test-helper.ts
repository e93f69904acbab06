/** Code that touches each rule of the sandbox, with the verdict that every command must give it in scenario 2A.6. */
import type { Verdict } from '../../run/verdict.ts';
import { freshState } from '../../trace/events.test-helper.ts';

/** "refused" means that the code cannot be loaded. */
type Outcome = Verdict | 'refused';

/** `line` runs in `electionTimeout`, and may replace `state`. `top` runs at each start of a server. */
type RuleCase = readonly [name: string, outcome: Outcome, line: string, top?: string];

const own = (value: string): string => `state = { ...state, own: ${value} };`;
const must = (condition: string): string => `if (!(${condition})) throw new Error('no');`;

export const RULE_CASES: readonly RuleCase[] = [
  ['a silenced console', 'passed', "console.log('a');", 'console.log = () => {};'],
  ['a new method of arrays', 'refused', '', 'Array.prototype.last = () => 1;'],
  ['a replaced console', 'passed', 'console.say();', 'console = { say() {} };'],
  [
    'a count on the console',
    'passed',
    must('console.n === 1'),
    'console.n = (console.n ?? 0) + 1;',
  ],
  ['a replaced Math.max', 'crashed', 'Math.max = () => 0;'],
  ['a replaced JSON.stringify', 'crashed', 'JSON.stringify = () => 0;'],
  ['a replaced global', 'crashed', 'structuredClone = (one) => one;'],
  ['a field on a built-in function', 'crashed', '[].map.count = 1;'],
  ['a field on the iterators', 'crashed', 'Object.getPrototypeOf([].keys()).count = 1;'],
  ['a new global', 'crashed', 'count = 1;'],
  ['a change that is caught', 'passed', `try { Math.own = 1; } catch {} ${must('!Math.own')}`],
  ['an own toString and name', 'passed', "({}).toString = null; new Error().name = 'Own';"],
  ['an undeclared name', 'passed', must('missing === undefined')],
  ['a forbidden name', 'refused', 'Date.now();'],
  ['a hidden Math.random', 'crashed', 'const { random } = Math; random();'],
  [
    'a forbidden name that is declared elsewhere',
    'refused',
    '{ const Date = 0; } if (!env) Date.now();',
  ],
  ['a hidden Function', 'crashed', "(() => {}).constructor('return 1');"],
  ['the last match', 'passed', `/(a)/.test('a'); ${must('RegExp.$1 === undefined')}`],
  ['a locale', 'passed', must("'a'.localeCompare('B') > 0 && (1000).toLocaleString() === '1000'")],
  ['a cloned RegExp', 'passed', must('!(structuredClone(/a/) instanceof RegExp)')],
  ['a module variable', 'passed', must('++calls === 1'), 'let calls = 0;'],
  ['a getter', 'crashed', own('{ get one() { return 1; } }')],
  ['a proxy', 'crashed', own('new Proxy({}, { ownKeys: () => [] })')],
  ['a class instance', 'crashed', own('new (class Own {})()')],
  ['a constant log', 'passed', must('state.log !== first.log')],
  [
    'a WeakMap of logs',
    'passed',
    must('!logs.has(state.log)'),
    'const logs = new WeakMap([[first.log, 1]]);',
  ],
  ['NaN', 'crashed', own('NaN')],
  ['-0', 'passed', 'state = { ...state, commitIndex: -0, own: [-0] };'],
  ['undefined', 'crashed', own('{ one: undefined }')],
  ['a sparse array', 'crashed', own('new Array(2)')],
  ['a field of an array', 'passed', own('Object.assign([], { s1: 1 })')],
  ['a shared object', 'passed', own('Array(2).fill({ one: [1] })')],
];

/** A Raft for a cluster of one. `stubs.ts` is the skeleton's `raft.ts`. */
export function raftFor([, , line, top = '']: RuleCase): string {
  return `import { raft as stubs } from './stubs.ts';
const timer = (timer, ms) => [{ type: 'setTimer', timer, ms }];
const first = ${JSON.stringify(freshState)};
${top}
export const raft = { ...stubs,
  restart: () => ({ state: first, effects: timer('election', 150) }),
  electionTimeout(state, env) {
    if (env.servers.length > 1) return stubs.electionTimeout(state, env);
    ${line}
    state = { ...state, currentTerm: 1, votedFor: env.id, role: 'leader', leaderId: env.id };
    return { state, effects: timer('heartbeat', 50) };
  },
  heartbeatTimeout: (state) => ({ state, effects: timer('heartbeat', 50) }),
};`;
}
