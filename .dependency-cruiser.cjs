/**
 * Who may import whom. `npm run check` and the tests apply these rules. Imports of types count like all others.
 *
 * Paths are relative to the kit's root. The comment of a rule is the message of its violation, so it names the way out.
 */

const tests = '[.]test([.]|-helper[.])ts$';
const testTools = '^node_modules/(vitest|fast-check)/';
const contract = '^skeleton/contract/';
/** The one file that gives the reference service to the rest of the kit. */
const KIT_SERVICE = '^labs/kv[.]ts$';

/**
 * The folders of grader/, from the bottom to the top, each with those that it may import. Every folder imports only
 * folders above it in this table, so no two folders import each other.
 */
const LAYERS = {
  trace: [],
  sim: ['trace'],
  checkers: ['trace'],
  run: ['trace', 'sim', 'checkers'],
  report: ['trace', 'checkers', 'run'],
  service: ['trace', 'sim', 'checkers', 'run', 'report'],
  course: ['trace', 'run', 'report'],
  explore: ['trace', 'sim', 'checkers', 'run', 'report'],
  formal: [],
  tla: [],
  conformance: ['trace', 'sim', 'checkers', 'run', 'explore', 'formal', 'tla'],
  'spec-lab': ['trace', 'sim', 'checkers', 'run', 'formal', 'tla', 'conformance'],
  sandbox: ['run'],
  debug: ['trace', 'run', 'report', 'service', 'sandbox'],
  process: ['run', 'report', 'sandbox'],
  types: ['run', 'sandbox', 'process'],
  viewer: [
    'trace',
    'sim',
    'checkers',
    'run',
    'report',
    'explore',
    'tla',
    'conformance',
    'service',
    'sandbox',
  ],
  grade: [
    'trace',
    'checkers',
    'run',
    'report',
    'explore',
    'tla',
    'conformance',
    'spec-lab',
    'service',
    'sandbox',
    'debug',
    'process',
  ],
  round: [
    'trace',
    'sim',
    'checkers',
    'run',
    'report',
    'conformance',
    'service',
    'sandbox',
    'process',
    'viewer',
    'grade',
  ],
  'web-lab': [
    'course',
    'trace',
    'checkers',
    'run',
    'report',
    'tla',
    'spec-lab',
    'conformance',
    'sandbox',
    'process',
    'types',
    'viewer',
    'grade',
    'round',
  ],
  pages: ['checkers', 'run', 'formal', 'tla', 'conformance', 'sandbox', 'viewer', 'grade'],
  cluster: [
    'trace',
    'sim',
    'checkers',
    'run',
    'report',
    'explore',
    'service',
    'sandbox',
    'process',
  ],
  class: [
    'course',
    'trace',
    'run',
    'report',
    'conformance',
    'sandbox',
    'process',
    'viewer',
    'grade',
    'pages',
  ],
  'student-tests': ['trace', 'run', 'report', 'sandbox', 'process'],
  mutants: [
    'service',
    'sim',
    'checkers',
    'run',
    'conformance',
    'sandbox',
    'process',
    'grade',
    'student-tests',
  ],
  handout: [
    'course',
    'run',
    'tla',
    'conformance',
    'sandbox',
    'process',
    'types',
    'grade',
    'pages',
    'class',
    'student-tests',
    'mutants',
  ],
  site: [
    'formal',
    'course',
    'sim',
    'trace',
    'checkers',
    'run',
    'report',
    'explore',
    'tla',
    'conformance',
    'sandbox',
    'process',
    'viewer',
    'grade',
    'pages',
    'mutants',
    'handout',
    'types',
    'web-lab',
  ],
  releases: ['trace', 'run', 'report', 'conformance', 'grade'],
  cli: ['[^/]+'],
};

/** Programs bring labs, engine and submissions together. All other folders are given labs as data. */
const PROGRAMS = ['round', 'web-lab', 'mutants', 'handout', 'site', 'cli'];

/** Code that runs in a browser as well. The viewer and the playgrounds use exactly this code. */
const BROWSER_SAFE = [
  '^grader/(index[.]ts|(trace|sim|checkers|run|report|service|explore|tla|spec-lab|viewer)/)',
  '^grader/conformance/(counterexample|messages|recorded-values|server|spec-state|values)[.]ts',
  '^grader/course/(course|apply)[.]ts',
  '^grader/releases/(engine|follow)[.]ts',
  '^(labs|reference)/',
];
/** The files of the TLA+ checker that read modules from the disk, and run TLC. */
const TLA_WITH_FILES =
  '^grader/(tla/(load[.]ts|kept[.]ts|parser-files[.]ts|tlc/)|spec-lab/source[.]ts)';

/** The code of a reader, the process that parses a submission's files. */
const READER_SIDE = '^grader/(grade/reader/|class/intake/reader-handlers[.]ts)';
/** The code that runs in the same process as a submission, or as the parsers of its files. */
const UNTRUSTED = [
  '^grader/grade/(worker|local)/',
  '^grader/(sandbox/load[.]ts|debug/)',
  READER_SIDE,
];
/** The code that starts those processes, checks their messages and assigns grades. */
const TRUSTED = ['^grader/grade/[^/]+$', '^grader/(process|class)/'];

const layers = Object.entries(LAYERS).map(([folder, below]) => ({
  name: `layer-${folder}`,
  comment: `grader/${folder} may import ${below.length === 0 ? 'no other folder' : below.join(', ')} of the engine, and the contract. Move the code, or pass what it needs as an argument.`,
  severity: 'error',
  from: { path: `^grader/${folder}/`, pathNot: tests },
  to: {
    path: '^(grader|labs|reference|skeleton)/',
    pathNot: [
      `^grader/(${[folder, ...below].join('|')})/`,
      contract,
      ...(PROGRAMS.includes(folder) ? ['^labs/'] : []),
      ...(folder === 'sandbox' ? ['^grader/grade/root[.]ts$'] : []),
    ],
  },
}));

module.exports = {
  forbidden: [
    ...layers,
    {
      name: 'trust-boundary',
      comment:
        'This code assigns grades, so nothing that it imports may run a submission or serve a reader. Send a job to a worker, or a task to a reader.',
      severity: 'error',
      from: { path: TRUSTED, pathNot: [tests, READER_SIDE] },
      to: { path: UNTRUSTED, reachable: true },
    },
    {
      name: 'browser-safe',
      comment:
        'This code also runs in a browser, so it uses nothing from Node. Pass files, processes and time in from grader/grade or grader/cli.',
      severity: 'error',
      from: { path: BROWSER_SAFE, pathNot: [tests, TLA_WITH_FILES] },
      to: { dependencyTypes: ['core'] },
    },
    {
      name: 'contract-imports-nothing',
      comment: 'Students get the contract as it is. It imports only its own files.',
      severity: 'error',
      from: { path: contract },
      to: { pathNot: contract },
    },
    {
      name: 'a-raft-imports-only-the-contract',
      comment:
        'The reference, and a variant with its own folder, import only the contract and their own files.',
      severity: 'error',
      from: {
        path: '^(reference|grader/mutants/(?!wrong/|right/|generated/)[^/]+)/',
        pathNot: tests,
      },
      to: { pathNot: ['^$1/', contract] },
    },
    {
      name: 'skeleton-imports-only-the-contract',
      comment: 'Students start from the skeleton. It imports only the contract and its own files.',
      severity: 'error',
      from: { path: '^skeleton/', pathNot: [contract, tests] },
      to: { pathNot: '^skeleton/' },
    },
    {
      name: 'tests-of-a-raft-stay-beside-it',
      comment:
        'The tests of reference and skeleton use vitest, fast-check and the files beside them.',
      severity: 'error',
      from: { path: `^(reference|skeleton)/.*${tests}` },
      to: { pathNot: ['^$1/', contract, testTools, '^(fs|path|url)$'] },
    },
    {
      name: 'labs-use-the-public-door',
      comment:
        'A lab imports grader/index.ts or grader/service/index.ts, the contract and labs/. Export there what it needs.',
      severity: 'error',
      from: { path: '^labs/', pathNot: [tests, KIT_SERVICE] },
      to: { pathNot: ['^labs/', '^grader/(service/)?index[.]ts$', contract] },
    },
    {
      name: 'the-kit-borrows-only-the-service',
      comment: 'Students get what this file imports, so it never imports the reference Raft.',
      severity: 'error',
      from: { path: KIT_SERVICE },
      to: {
        pathNot: [
          '^reference/(kv[.]ts$|service/)',
          '^grader/(index|service/model)[.]ts$',
          contract,
        ],
      },
    },
    {
      name: 'labs-do-not-know-each-other',
      comment: 'Code that two labs share belongs in a file directly in labs/.',
      severity: 'error',
      from: { path: '^labs/([^/]+)/' },
      to: { path: '^labs/[^/]+/', pathNot: '^labs/$1/' },
    },
    {
      name: 'checkers-are-pure',
      comment: 'A checker is a function of the trace. It uses no package.',
      severity: 'error',
      from: { path: '^grader/checkers/', pathNot: tests },
      to: { path: '^node_modules/' },
    },
    {
      name: 'checkers-are-tested-on-traces',
      comment: 'The tests of checkers use traces, not the simulator.',
      severity: 'error',
      from: { path: `^grader/checkers/.*${tests}` },
      to: { pathNot: ['^grader/(checkers|trace)/', contract, testTools] },
    },
    {
      name: 'nobody-imports-programs',
      comment: 'grader/cli is at the top: nothing imports it.',
      severity: 'error',
      from: { pathNot: ['^grader/cli/', tests] },
      to: { path: '^grader/cli/' },
    },
    {
      name: 'no-cycles',
      comment: 'Two files that need each other are one file, or lack a third. Types count.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-orphans',
      comment: 'Nothing imports this file and it imports nothing. Use it or delete it.',
      severity: 'error',
      // The skeleton has helpers ready that students need later.
      // The pages of the site load their scripts by their names.
      from: {
        orphan: true,
        pathNot: ['^skeleton/', '^grader/viewer/(site|colours)[.]ts$', '/service-worker[.]ts$'],
      },
      to: {},
    },
    {
      name: 'nobody-imports-tests',
      comment: 'Code that tests share belongs in a file of its own that is not a test.',
      severity: 'error',
      from: {},
      to: { path: '[.]test[.]ts$' },
    },
    {
      name: 'unit-tests-are-quick',
      comment:
        'A unit test starts no process, browser or command. Name the file *.system.test.ts, or move these tests to one.',
      severity: 'error',
      from: { path: '(?<![.](smoke|system|exam))[.]test[.]ts$' },
      to: {
        path: '^(child_process$|node_modules/(execa|playwright-core|zx)/)|/(run|browser|fixtures)[.]test-helper',
      },
    },
    {
      name: 'no-tools-of-tests',
      comment: 'Only tests import the tools of tests.',
      severity: 'error',
      from: { path: '^grader/', pathNot: tests },
      to: { path: testTools },
    },
    {
      name: 'only-what-package-json-names',
      comment: 'package.json names every package with its exact version: npm install -E <name>.',
      severity: 'error',
      from: {},
      to: { dependencyTypes: ['npm-no-pkg', 'npm-unknown'] },
    },
    {
      name: 'everything-is-found',
      comment: 'There is no such file or package.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '^(dist|out|results|coverage|docs)/' },
    tsPreCompilationDeps: true,
    // grader/cli is a workspace, and its packages are those of the kit.
    combinedDependencies: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
};
