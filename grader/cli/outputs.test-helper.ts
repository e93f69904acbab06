/** Each option and argument of `raft-lab` that names an output, with a command line that uses it. */

/** The paths are in the files of release 0.14.0, see `releases.test-helper.ts`. `$` marks a path, and `@` is the output. */
export interface OutputCase {
  readonly line: string;
  /** The files and folders that the command reads. */
  readonly inputs: readonly string[];
}

const RAFT = 'submissions/ada';

/** By the command, and the option or the argument. */
export const OUTPUTS: Readonly<Record<string, OutputCase>> = {
  'init folder': { line: 'init @ --course $course/course.yaml', inputs: ['course'] },
  'grade --json': { line: `grade $${RAFT} --scenario 2A.1 --json @`, inputs: [`${RAFT}/raft.ts`] },
  'grade --trace': {
    line: `grade $${RAFT} --scenario 2A.1 --seed 1 --seeds 1 --trace @`,
    inputs: [`${RAFT}/raft.ts`],
  },
  'pack --out': { line: `pack $${RAFT} --lab 2A --out @`, inputs: [`${RAFT}/raft.ts`] },
  'search --out': { line: `search $${RAFT} --lab 2A --out @`, inputs: [`${RAFT}/raft.ts`] },
  'cluster --data': { line: `cluster $${RAFT} --data @`, inputs: [RAFT] },
  'course init file': { line: 'course init @', inputs: ['course/course.yaml'] },
  'class grade --out': {
    line: 'class grade $submissions --lab 2A --out @',
    inputs: ['submissions', 'submissions/new'],
  },
  'class regrade --out': {
    line: 'class regrade $results $submissions --salt pepper --out @',
    inputs: ['results', 'submissions/new'],
  },
  'class rescore --out': {
    line: 'class rescore $results --course $course/course.yaml --out @',
    inputs: ['results', 'results/new'],
  },
  'class merge --out': {
    line: 'class merge $part-1 $part-2 --out @',
    inputs: ['part-1', 'part-2/new'],
  },
  'class questions --out': {
    line: 'class questions $results --salt pepper --out @',
    inputs: ['results', 'results/new'],
  },
  'class gradebook --out': {
    line: 'class gradebook $results --late $policy.json --submitted $times.csv --student ada --out @',
    inputs: ['times.csv', 'results/manifest.json'],
  },
  'class gradebook --reasons': {
    line: 'class gradebook $results --late $policy.json --submitted $times.csv --student ada --reasons @',
    inputs: ['times.csv', 'results/manifest.json'],
  },
  'convert --out': { line: 'convert $grade.json --to junit --out @', inputs: ['grade.json'] },
  'kit students --out': {
    line: 'kit students --course $course/course.yaml --out @',
    inputs: ['course'],
  },
  'kit solution --out': { line: 'kit solution 2A --out @', inputs: [] },
  'kit gradescope --out': {
    line: 'kit gradescope --course $course/course.yaml --out @',
    inputs: ['course/course.yaml'],
  },
  'kit classroom50 --out': {
    line: 'kit classroom50 --course $course/course.yaml --out @',
    inputs: ['course'],
  },
  'kit subjects file': { line: 'kit subjects @', inputs: [] },
  'site --out': { line: 'site --course $course/course.yaml --out @', inputs: ['course'] },
  'spec --dot': { line: 'spec $spec/Toy.tla --dot @', inputs: ['spec/Toy.tla', 'spec/Toy.cfg'] },
  'spec --out': {
    line: 'spec --folder $spec --as-scenario --out @',
    inputs: ['spec/weakenings/weakenings.json'],
  },
  'spec prove --smt': { line: 'spec prove --folder $spec --smt @', inputs: ['spec/Core.tla'] },
  'spec mistakes --out': {
    line: 'spec mistakes LogUpToDate.1 --folder $spec --out @',
    inputs: ['spec', 'spec/new'],
  },
  'mutants --out': { line: 'mutants --mutant votes-for-everybody --out @', inputs: [] },
};
