/** The results of a mutation test, as lines for the terminal and as the pages of `catalogues/`. */
import { isServiceLab, type Lab } from '../run/lab.ts';
import { TRIES } from '../run/play.ts';
import {
  cheapestFirst,
  type GradingResult,
  harderSetup,
  type ScenarioFailure,
  SEEDS_MIN,
} from './gradings.ts';
import { habits } from './habits.ts';
import type { Kills } from './killers.ts';
import type { Mutant } from './mutant.ts';
import { mutants } from './mutants.ts';
import {
  isFoundByLuck,
  isLuckyGrading,
  isMisjudged,
  type MutationResult,
} from './mutation-test.ts';
import { correctServices, isService, wrongServices } from './services.ts';
import { variants } from './variants.ts';

/** One line for one mutant or variant. */
export function resultLine(result: MutationResult): string {
  const { raft } = result;
  const isRight = !isMisjudged(result) && !isFoundByLuck(result);
  const name = `${isRight ? 'ok  ' : 'FAIL'} ${raft.kind} ${raft.id}`.padEnd(56);
  return `${name} ${raft.kind === 'mutant' ? killText(result) : blameText(result)}`;
}

/** A line for each scenario that blames a variant. */
export function blameLines({ raft, gradings }: MutationResult): readonly string[] {
  if (raft.kind === 'mutant') return [];
  return gradings.flatMap(({ failures }) => failures.map((one) => `       ${failureText(one)}`));
}

/** The last lines of the output, which sum up all results. */
export function summary(
  results: readonly MutationResult[],
  labs: readonly Lab[],
): readonly string[] {
  const ofMutants = results.filter(({ raft }) => raft.kind === 'mutant');
  const ofVariants = results.filter(({ raft }) => raft.kind === 'variant');
  const survivors = ofMutants.filter(isMisjudged).map(({ raft }) => raft.id);
  const lucky = ofMutants.filter(isFoundByLuck).map(({ raft }) => raft.id);
  const blamed = ofVariants.filter(isMisjudged).map(({ raft }) => raft.id);
  const idle = idleScenarios(rowsOf(results), labs);
  const spared = ofVariants.length - blamed.length;
  return [
    ...(ofMutants.length === 0 ? [] : figures(ofMutants)),
    ...(survivors.length === 0 ? [] : [`Surviving mutants: ${survivors.join(', ')}.`]),
    ...(lucky.length === 0
      ? []
      : [`Found by one scenario and fewer than ${SEEDS_MIN} of its seeds: ${lucky.join(', ')}.`]),
    ...(ofVariants.length === 0
      ? []
      : [`${spared} of ${ofVariants.length} variants lose no points.`]),
    ...hardestSetupLine(ofVariants),
    ...(blamed.length === 0 ? [] : [`Blamed variants: ${blamed.join(', ')}.`]),
    ...(idle.length === 0 ? [] : [`Scenarios that kill no mutant: ${idle.join(', ')}.`]),
  ];
}

/** How close a correct Raft came to "no progress", which is the verdict after {@link TRIES} tries. */
function hardestSetupLine(ofVariants: readonly MutationResult[]): readonly string[] {
  const all = ofVariants.flatMap(({ gradings }) => gradings.map((one) => one.hardestSetup));
  const hardest = all.reduce(harderSetup, null);
  if (hardest === null) return [];
  const { scenario, seed, tries } = hardest;
  return [`The hardest setup took ${tries} of ${TRIES} tries: ${scenario} seed ${seed}.`];
}

const RAFT_PAGE = {
  opening: [
    '# Mutants, variants and habits',
    '',
    'For maintainers of the labs. `npx raft-lab mutants --out grader/mutants/catalogues/mutants.md` records the killers, here and as JSON.',
    '',
    'A mutant is the reference with one bug and without assertions. At least one scenario of its lab must fail.',
  ],
  onVariants: [
    'A variant is a correct Raft that differs from the reference. No scenario may deduct points from it.',
    '`npx raft-lab mutants --variants --seeds 300` checks this.',
  ],
  variants,
};

const SERVICE_PAGE = {
  opening: [
    '# Wrong and correct services',
    '',
    'For maintainers of lab 3. `npx raft-lab mutants --services --out grader/mutants/catalogues/wrong-services.md` records the killers, here and as JSON.',
    '',
    'A mutant is the reference service with one bug, and without the parts of later labs. At least one scenario of its lab must fail.',
  ],
  onVariants: [
    'A variant is a correct service. No scenario of the labs that it solves may deduct points from it.',
    '`npx raft-lab mutants --services --variants --seeds 300` checks this.',
  ],
  variants: correctServices,
};

/** The page with all mutants, scenarios and variants. It is the same on every machine. */
export function page(
  rows: readonly ReportRow[],
  labs: readonly Lab[],
  measured: readonly string[],
): string {
  const tested = labs.filter(({ id }) => rows.some(({ mutant }) => mutant.lab === id));
  const idle = idleScenarios(rows, tested);
  const isServicePage = tested.some(isServiceLab);
  const words = isServicePage ? SERVICE_PAGE : RAFT_PAGE;
  return [
    ...words.opening,
    'Each table lists the rules that a mutant broke and the scenarios that killed it in the first grading.',
    'The scenario that needs the fewest events comes first. `--lab`, `--mutant` and `--scenario` renew a part, but not the figures below.',
    '',
    ...measured,
    ...tested.flatMap((lab) => {
      const ofLab = rows.filter(({ mutant }) => mutant.lab === lab.id);
      return ['', `## Lab ${lab.id}: ${lab.title}`, '', ...mutantTable(ofLab)];
    }),
    '',
    '## Mutants by scenario',
    '',
    idle.length === 0
      ? 'Every scenario kills a mutant.'
      : `No kill is recorded for these scenarios: ${idle.join(', ')}.`,
    'The last column lists the mutants that no other scenario kills.',
    '',
    ...scenarioTable(rows, tested),
    '',
    '## Variants',
    '',
    ...words.onVariants,
    '',
    ...words.variants.map(({ id, story }) => `- **${id}**: ${story}`),
    '',
    '## Habits',
    '',
    'A habit is a mistake that breaks no safety rule. It costs points in the lab that is named, but no lab may cap it or deduct more than 10 points.',
    '`npm run exam -- habits` checks this.',
    '',
    ...habits
      .filter((habit) => isService(habit) === isServicePage)
      .map(({ id, lab, story }) => `- **${id}** (${lab}): ${story}`),
    '',
  ].join('\n');
}

/** The command that gave these results, and their figures. */
export function measurement(results: readonly MutationResult[], seeds?: number): readonly string[] {
  const bases = results[0]?.gradings.length ?? 1;
  const command = [
    'npx raft-lab mutants',
    ...(results.some(({ raft }) => isService(raft)) ? ['--services'] : []),
    ...(bases === 1 ? [] : [`--bases ${bases}`]),
    ...(seeds === undefined ? [] : [`--seeds ${seeds}`]),
  ];
  return [`Measured with \`${command.join(' ')}\`.`, ...figures(results)];
}

/** How many mutants were killed, and how fast. */
function figures(ofMutants: readonly MutationResult[]): readonly string[] {
  const killed = ofMutants.filter((result) => !isMisjudged(result)).length;
  const bases = ofMutants[0]?.gradings.map(({ base }) => base) ?? [];
  const seeds = ofMutants
    .flatMap(({ gradings }) => gradings.flatMap(seedsToKill))
    .sort((one, other) => one - other);
  const from = bases.slice(0, 3).join(', ') + (bases.length > 3 ? ', …' : '');
  const where =
    bases.length === 1
      ? `1 grading, which starts at seed ${from}`
      : `each of ${bases.length} gradings, which start at seeds ${from}`;
  const median = seeds[Math.floor(seeds.length / 2)] ?? 0;
  return [
    `${killed} of ${ofMutants.length} mutants are killed in ${where}.`,
    `Seeds that the fastest scenario needs to kill a mutant: median ${median}, maximum ${seeds.at(-1) ?? 0}.`,
  ];
}

/** The number of seeds that the quickest scenario needed; nothing if the mutant survived. */
function seedsToKill({ base, failures }: GradingResult): readonly number[] {
  return failures.length === 0 ? [] : [Math.min(...failures.map(({ seed }) => seed - base + 1))];
}

interface ReportRow extends Kills {
  readonly mutant: Mutant;
}

/** The killers of each mutant in the first grading. */
export function rowsOf(results: readonly MutationResult[]): readonly ReportRow[] {
  return results.flatMap(({ raft, gradings }) =>
    raft.kind === 'mutant' ? [{ mutant: raft, ...killsAmong(gradings[0]?.failures ?? []) }] : [],
  );
}

function killsAmong(failures: readonly ScenarioFailure[]): Kills {
  const cheapest = cheapestFirst(failures);
  return {
    causes: [...new Set(cheapest.map(causeOf))],
    killers: cheapest.map(({ scenario }) => scenario),
  };
}

function mutantTable(rows: readonly ReportRow[]): readonly string[] {
  return [
    `${rows.length} mutants.`,
    '',
    '| mutant | bug | source | broken rules | killed by |',
    '|---|---|---|---|---|',
    ...rows.map(({ mutant: { id, story, source }, causes, killers }) => {
      return `| \`${id}\` | ${story} | ${source} | ${causes.join(', ')} | ${killers.join(' ') || 'not recorded'} |`;
    }),
  ];
}

/** A row for each scenario: the number of mutants that it kills, and those that no other scenario kills. */
function scenarioTable(rows: readonly ReportRow[], labs: readonly Lab[]): readonly string[] {
  return [
    '| scenario | name | kills | only killer of |',
    '|---|---|---|---|',
    ...labs.flatMap(({ scenarios }) =>
      scenarios.map(({ id, name }) => {
        const killed = rows.filter(({ killers }) => killers.includes(id));
        const alone = killed.filter(({ killers }) => killers.length === 1);
        const names = alone.map(({ mutant }) => `\`${mutant.id}\``).join(' ');
        return `| ${id} | ${name} | ${killed.length} | ${names} |`;
      }),
    ),
  ];
}

/** Scenarios that killed no mutant, in labs whose mutants were all tested. */
function idleScenarios(rows: readonly ReportRow[], labs: readonly Lab[]): readonly string[] {
  const tested = new Set(rows.map(({ mutant }) => mutant.id));
  const killers = new Set(rows.flatMap((row) => row.killers));
  const all = [...mutants, ...wrongServices];
  const isFullyTested = (lab: Lab): boolean =>
    all.filter((mutant) => mutant.lab === lab.id).every(({ id }) => tested.has(id));
  return labs
    .filter(isFullyTested)
    .flatMap(({ scenarios }) => scenarios)
    .filter(({ id }) => !killers.has(id))
    .map(({ id, name }) => `${id} ${name}`);
}

/** Says how a mutant was killed, or that it survived, or that it was found only by luck. */
function killText({ gradings }: MutationResult): string {
  const missed = gradings.filter(({ failures }) => failures.length === 0).map(({ base }) => base);
  if (missed.length > 0) {
    const crash = gradings.find(({ base }) => base === missed[0])?.ignoredCrash;
    const advice = crash
      ? `. Fix its edit, or add \`crashes: true\` if this is its bug: ${failureText(crash)}`
      : '';
    return `survives with the seeds from ${missed.join(', ')}${advice}`;
  }
  const lucky = gradings.find(isLuckyGrading);
  if (lucky !== undefined) {
    const { base, failures, seeds } = lucky;
    return `found by luck with the seeds from ${base}: only by ${failures[0]?.scenario}, with ${seeds} of its seeds`;
  }
  const first = gradings[0]?.failures[0];
  if (first === undefined) return '';
  return `killed by ${findersText(gradings)}, first ${failureText(first)}`.slice(0, 160);
}

/** The fewest scenarios that killed a mutant in a grading. Only the first grading plays all scenarios. */
function findersText(gradings: readonly GradingResult[]): string {
  // A search counts as infinitely many seeds.
  if (gradings.every(({ seeds }) => seeds === Number.POSITIVE_INFINITY)) return 'the search';
  const fewest = Math.min(...gradings.map(({ failures }) => failures.length));
  const finders =
    fewest === 1 ? `1 scenario with ${SEEDS_MIN} seeds or more` : `${fewest} scenarios`;
  return gradings.length === 1 ? finders : `at least ${finders} in each grading`;
}

function blameText({ gradings }: MutationResult): string {
  const count = gradings.reduce((sum, { failures }) => sum + failures.length, 0);
  return count === 0 ? 'loses no points' : `blamed by ${count} scenarios`;
}

function failureText(failure: ScenarioFailure): string {
  return `${failure.scenario} seed ${failure.seed}: ${causeOf(failure)}: ${failure.text}`;
}

/** The broken rule, or the verdict if no rule was broken. */
function causeOf({ rule, verdict }: ScenarioFailure): string {
  return rule ?? verdict;
}
