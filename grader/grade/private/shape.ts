/** Checks the fields of a private scenario. The type checker finds the same mistakes, but not everybody runs it. */
import { isRecord } from '../../base/objects.ts';
import { milestoneClauses } from '../../run/milestones.ts';

const SEEDS_MAX = 100;

type FieldRule = readonly [field: string, must: string, fits: (value: unknown) => boolean];

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const isFunction = (value: unknown): boolean =>
  Object.prototype.toString.call(value) === '[object Function]';

const RULES: readonly FieldRule[] = [
  [
    'name',
    "be in kebab case, such as 'late-vote'",
    (value) => isText(value) && /^[a-z0-9]+(-[a-z0-9]+)*$/.test(value),
  ],
  ['title', 'be a text', isText],
  ['story', 'be a text', isText],
  [
    'kind',
    "be 'safety', 'liveness' or 'efficiency'",
    (value) => value === 'safety' || value === 'liveness' || value === 'efficiency',
  ],
  [
    'points',
    'be a number above 0, with at most one decimal',
    (value) => typeof value === 'number' && value > 0 && /^\d+(\.\d)?$/.test(`${value}`),
  ],
  [
    'seeds',
    `be an integer from 1 to ${SEEDS_MAX}`,
    (value) => Number.isInteger(value) && Number(value) >= 1 && Number(value) <= SEEDS_MAX,
  ],
  [
    'sometimes',
    `be a list of milestones, which can be empty: ${Object.keys(milestoneClauses).join(', ')}`,
    (value) => Array.isArray(value) && value.every((one) => Object.hasOwn(milestoneClauses, one)),
  ],
  ['setup', 'be a function, such as cluster(3)', isFunction],
  ['play', 'be a function', isFunction],
  ['search', 'be left out', (value) => value === undefined],
];

/**
 * Returns the first mistake in a scenario, or `null`. The id needs a capital letter after the dot, as in `2A.P1`. The
 * kit's own ids have only a number there, so the two never clash.
 */
export function mistakeIn(scenario: unknown, lab: string): string | null {
  if (!isRecord(scenario)) return 'each item of `scenarios` must be an object';
  const { id } = scenario;
  if (!isText(id) || !new RegExp(`^${lab}\\.[A-Z][A-Z0-9]*$`).test(id)) {
    return `the id ${JSON.stringify(id)} does not fit a private scenario of lab ${lab}. Use ${lab}.P1, ${lab}.P2 and so on; ids with only a number are the kit's`;
  }
  const [field, must] = RULES.find(([name, , fits]) => !fits(scenario[name])) ?? [];
  return field === undefined ? null : `\`${field}\` of ${id} must ${must}`;
}

/** True for a rule that a report can show. */
export function isWholeRule(rule: unknown): boolean {
  if (!isRecord(rule)) return false;
  const { id, sentence, paper, caps = true, reason = sentence } = rule;
  return typeof caps === 'boolean' && [id, sentence, paper, reason].every((one) => isText(one));
}
