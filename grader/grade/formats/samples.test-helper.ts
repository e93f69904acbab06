/** Sample results with a scenario of each status, and schemas for documents. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { readResults } from '../../class/formats/read-results.ts';
import type { Lab } from '../../run/lab.ts';
import {
  capped,
  gradeAll,
  gradeLab,
  gradeScenario,
  type LabGrade,
  type ScenarioGrade,
  skipIfBasisFailed,
} from '../../run/points.ts';
import { resultsText } from '../../run/report/results.ts';
import type { Scenario } from '../../run/scenario.ts';
import { scenarioOf } from '../../run/scenarios.test-helper.ts';
import { problemAt } from '../../run/submission-error.ts';
import { NOT_PLAYED, type RunResult, resultWithoutRun, type Verdict } from '../../run/verdict.ts';
import type { Results } from './results.ts';
import type { FormatContext } from './test-result.ts';

export const context: FormatContext = {
  folder: 'skeleton',
  now: '2026-01-02T03:04:05.678Z',
  audience: 'student',
  environment: {
    CLASSROOM: 'cs-101',
    ASSIGNMENT: 'raft',
    SUBMISSION_TAG: 'submit/20260102T030405Z-0123456',
    OWNER: 'ada',
    ASSIGNMENT_TYPE: 'individual',
    COMMIT_URL: 'https://example.org/commit',
    RELEASE_URL: 'https://example.org/release',
    REVIEW_URL: 'https://example.org/review',
  },
};

/** The command that replays the run with the broken rule. */
export const REPLAY =
  'npx raft-lab grade skeleton --scenario 2A.3 --seed 2 --seeds 1 --trace trace.jsonl';

/** The losses of lab 2A. */
export const LOSSES = [
  '−5 points: 2A.1 failed (no progress).',
  '−4 points: 2A.2 earned nothing, because 2A.1 failed.',
  '−2 points: 2A.3 broke a safety rule (one-vote).',
  '−1 point: the lab is capped at 6, because 2A.3 broke a safety rule.',
];
export const LOSS_REPORT = ['Lab 2A: 6 of 18 points', ...LOSSES].join('\n');

/** Special characters of XML, Markdown, TAP and CSV, line ends, and half a surrogate pair. */
export const NASTY =
  '=1+1 <b a="1">&amp;]]></b> # SKIP \\ | `x` *y* \'"\r\n---\nok 1\u0000\u001b\ud800\u2028, é 🙂';

const rule = { id: 'one-vote', sentence: 'A server votes once in a term.', paper: '§5.2' };

const election = { id: '2A.1', name: 'initial-election', kind: 'liveness', points: 5 } as const;
const again = { id: '2A.2', name: 're-election', kind: 'liveness', points: 4 } as const;
const oneVote = { id: '2A.3', name: 'one-vote', kind: 'safety', points: 4 } as const;
const quiet = { id: '2A.4', name: 'quiet-followers', kind: 'safety', points: 3 } as const;
const few = { id: '2A.5', name: 'few-messages', kind: 'efficiency', points: 2 } as const;
const agreement = { id: '2B.1', name: 'basic-agreement', kind: 'safety', points: 1.5 } as const;

/** Lab 2A: failed, not judged, a broken rule, passed, passed. Lab 2B: a scenario that passed. Labs are capped at 6. */
export function sample(
  change: { readonly text?: string; readonly submission?: string } = {},
): Results {
  const text = change.text ?? 'what was seen';
  const first = graded(election, 'no progress', { text });
  const broken = { text, server: 's1', handler: 'restart', rule };
  const scenarios = [
    first,
    skipIfBasisFailed(graded(again, 'no progress', { text }), ['2A.1'], [first]),
    half(graded(oneVote, 'wrong', broken)),
    graded(quiet, 'passed'),
    graded(few, 'passed'),
  ];
  const second = gradeLab(lab('2B', 'Log replication'), [graded(agreement, 'passed')]);
  const election2A = capped(gradeLab(lab('2A', 'Leader election'), scenarios), 6);
  return stored([election2A, second], change.submission);
}

/** Results with all points. */
export function perfect(submission?: string): Results {
  return stored([gradeLab(lab('2A', 'Leader election'), [graded(election, 'passed')])], submission);
}

function loadError(text: string): Partial<RunResult> {
  const [, where = null, message = text] = /^(\S+:\d+): (.*)/s.exec(text) ?? [];
  return { text, problems: [problemAt(where, message)] };
}

/** Results of a submission that could not be loaded. */
export function unloaded(text = 'raft.ts:1: unexpected end of file'): Results {
  const error = loadError(text);
  const first = graded(election, 'crashed', error);
  const second = skipIfBasisFailed(graded(again, 'crashed', error), ['2A.1'], [first]);
  return stored([gradeLab(lab('2A', 'Leader election'), [first, second])]);
}

/** Results of a submission with a stub, in which `passing` other scenarios pass. */
export function withStubs(passing: 0 | 1): Results {
  const first = graded(election, 'not written yet', {
    text: '`restart` (lab 2A)',
    stub: 'restart',
  });
  const second = skipIfBasisFailed(graded(again, 'no progress'), ['2A.1'], [first]);
  const others = [graded(few, 'passed')].slice(0, passing);
  return stored([gradeLab(lab('2A', 'Leader election'), [first, second, ...others])]);
}

/** Results in which only lab 2S has points. Its module has an error too. Lab 2A has a private scenario. */
export function partlyLoaded(
  errors: Readonly<Record<'raft' | 'module' | 'service', string>>,
): Results {
  const one = (id: string, verdict: Verdict, text = ''): ScenarioGrade =>
    graded({ ...election, id }, verdict, verdict === 'crashed' ? loadError(text) : { text });
  const problems = [{ file: 'Specify.tla', line: 2, message: errors.module }];
  const module = [
    one('2S.1', 'passed'),
    one('2S.2', 'not written yet', 'VoteFree'),
    one('2S.3', 'out of budget', 'too many states'),
    graded({ ...election, id: '2S.4' }, 'crashed', {
      text: errors.module,
      file: 'Specify.tla',
      problems,
    }),
  ];
  const hidden = { ...one('2A.P1', 'crashed', errors.raft), isPrivate: true } as const;
  return stored([
    gradeLab(lab('2A', 'Leader election'), [one('2A.1', 'crashed', errors.raft), hidden]),
    gradeLab(lab('2B', 'Log replication'), [one('2B.1', 'crashed', errors.raft)]),
    gradeLab(lab('2S', 'Specify it'), module),
    gradeLab(lab('3A', 'Exactly once'), [one('3A.1', 'crashed', errors.service)]),
  ]);
}

/** Results of a grading that was stopped after one scenario, which passed. */
export function interrupted(points: number = again.points): Results {
  const unplayed = graded({ ...again, points }, 'not judged', {
    text: NOT_PLAYED,
    unfinished: 'interrupted',
  });
  return stored([gradeLab(lab('2A', 'Leader election'), [graded(election, 'passed'), unplayed])]);
}

/** Results with all points in lab 2A, and a lab 2G that was not judged for a reason. */
export function withUnjudgedLab(text: string, cause: Partial<RunResult> = {}): Results {
  const unjudged = graded({ ...election, id: '2G.1' }, 'not judged', {
    text,
    ...cause,
  });
  return stored([...perfect().labs, gradeLab(lab('2G', 'Joint consensus'), [unjudged])]);
}

function stored(labs: readonly LabGrade[], submission = 'ada'): Results {
  return readResults(resultsText(gradeAll(submission, 1, labs)));
}

function lab(id: Lab['id'], title: string): Lab {
  return { id, title, properties: [], basis: [], scenarios: [] };
}

/** The errors in a document; empty if it fits the schema. */
export function complaints(schema: object, document: unknown): readonly string[] {
  const validate = new Ajv2020({ strictRequired: false }).compile(schema);
  validate(document);
  return (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message}`);
}

/** The schema of an object with exactly these fields, of which some may be optional. */
export function fields(
  properties: Readonly<Record<string, object>>,
  optional: readonly string[] = [],
): object {
  const required = Object.keys(properties).filter((name) => !optional.includes(name));
  return { type: 'object', properties, required, additionalProperties: false };
}

/** A scenario with two runs of the same result. */
function graded(
  scenario: Pick<Scenario, 'id' | 'name' | 'kind' | 'points'>,
  verdict: Verdict,
  change: Partial<RunResult> = {},
): ScenarioGrade {
  const runs = [1, 2].map((seed) => ({
    ...resultWithoutRun({ scenario: scenario.id, seed }, verdict, ''),
    ...change,
  }));
  const title = `The title of ${scenario.name}`;
  return gradeScenario(
    scenarioOf(() => {}, { ...scenario, title }),
    runs,
  );
}

/** The same scenario, but its first seed passed. */
function half(grade: ScenarioGrade): ScenarioGrade {
  const second = grade.failure === null ? null : { ...grade.failure, seed: 2 };
  return {
    ...grade,
    passed: 1,
    earned: grade.points / 2,
    failure: second,
    violation: second,
    failedSeeds: [2],
  };
}
