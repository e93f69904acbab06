/**
 * Builds the playground of the specification: a folder of static files, which needs no server of its own.
 *
 * On that page, the user changes a rule of `Raft.tla`, and a model checker in the browser looks for a counterexample.
 * The page offers a few small models, and prepared changes from `spec/weakenings`. A weakening is the specification
 * with one rule broken.
 */
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { SPEC } from '../../formal/spec-folder.ts';
import { tlaParser } from '../../formal/tla/load.ts';
import { type ModelChange, modelJob, readWeakenings, weaken } from '../../formal/tla/tlc/models.ts';
import { listFolder } from '../../sandbox/files/list-folder.ts';
import { definitionsIn, replacements } from '../spec/definitions.ts';
import type { PreparedChange, SmallModel, SpecExamples } from '../spec/protocol.ts';
import { type BrowserBundle, browserBundle } from './browser-bundle.ts';
import { htmlPage } from './html-page.ts';

const { resolve } = createRequire(import.meta.url);

/** A model that a browser checks in seconds. */
interface ModelForPage extends Omit<ModelChange, 'name' | 'breaks'> {
  readonly title: string;
  /** The names of the weakenings for which this model has a counterexample. */
  readonly weakenings: readonly string[];
}

/**
 * The models that the page offers. Some have too many states for a browser. These get a guide, which fixes the order of
 * their timeouts, requests and crashes.
 */
const MODELS: readonly ModelForPage[] = [
  {
    title: 'Elections: 3 timeouts, 1 crash',
    model: 'MCElection',
    constants: {},
    weakenings: [
      ...['ForgetsItsVote', 'ForgetsItsTerm', 'VotesTwice', 'CountsOldVotes'],
      ...['CountsRefusedVotes', 'LeadsOn', 'GoesBackInTime'],
    ],
  },
  {
    title: 'Elections: 4 servers',
    model: 'MCFourServers',
    constants: {},
    weakenings: ['HalfIsEnough'],
  },
  {
    title: 'Replication: 2 leaders, one after the other',
    model: 'MCReplication',
    guide: 'LongerIsNotNewer',
    constants: {},
    weakenings: [
      ...['VotesBlindly', 'VotesByLength', 'ObeysOldLeaders', 'CandidateTakesRequests'],
      ...['CommitsOldTerms', 'CountsWhatWasSent', 'TrustsNextIndex'],
    ],
  },
  {
    title: 'Figure 8',
    model: 'MCFigure8',
    constants: {},
    checks: ['StateMachineSafety'],
    weakenings: ['OverwritesTheCommitted'],
  },
  {
    title: 'Snapshots: 1 leader, 1 snapshot',
    model: 'MCSnapshot',
    constants: { ElectionTimeouts: '1', MayStand: '{s1}' },
    weakenings: ['NeverInstalls', 'SnapshotOfThisTerm'],
  },
  {
    title: 'Membership: 1 leader, 3 changes',
    model: 'MCMembership',
    constants: { Server: '{s1, s2, s3}', InitialServers: '{s1, s2}', Changes: '3' },
    weakenings: ['ChangesManyServers', 'ChangesWhileChanging', 'TrustsNewServers'],
  },
  {
    title: 'Membership: 2 leaders, 2 changes',
    model: 'MCMembership',
    guide: 'TwoChanges',
    constants: { InitialServers: '{s1, s2, s3, s4}' },
    weakenings: ['ChangesBeforeItsTerm'],
  },
];

/**
 * Returns the files by name. They must be served from one folder, at any URL. `index.html` is the page.
 */
export async function buildSpecPlayground(): Promise<ReadonlyMap<string, string | Uint8Array>> {
  const grammar = await readFile(resolve('@tlaplus/tree-sitter-tlaplus/tree-sitter-tlaplus.wasm'));
  return new Map<string, string | Uint8Array>([
    ['index.html', PAGE],
    ...(await scripts()).files,
    // It is no module, so it cannot share code with the others.
    ...(await browserBundle({ entryPoints: ['grader/viewer/prelude.ts'], format: 'iife' })).files,
    ['examples.json', JSON.stringify(await examples())],
    ['modules.json', JSON.stringify(await parsedModules())],
    ['web-tree-sitter.wasm', await readFile(resolve('web-tree-sitter/web-tree-sitter.wasm'))],
    // Not every server compresses WebAssembly, and this is 5 MB of it.
    ['grammar.bin', gzipSync(grammar, { level: 9 })],
  ]);
}

/** The policy allows inline styles, because the editor adds its own. */
const PAGE = htmlPage({
  title: 'Break a rule of Raft',
  policy: "default-src 'self'; style-src 'self' 'unsafe-inline'",
  head: [
    '<link rel="stylesheet" href="style.css">',
    '<script src="prelude.js" data-keeps-page></script>',
  ],
  body: ['<script type="module" src="spec-playground.js"></script>'],
});

/**
 * Bundles the page, its worker and its style. The parser is a file of its own, which the worker loads if it is needed.
 */
function scripts(): Promise<BrowserBundle> {
  return browserBundle({
    entryPoints: {
      'spec-playground': 'grader/viewer/spec/spec-playground.tsx',
      'check-worker': 'grader/viewer/spec/check-worker.ts',
      style: 'grader/viewer/spec/style.css',
    },
    splitting: true,
    // web-tree-sitter imports these modules only under Node.
    external: ['fs/promises', 'module'],
  });
}

/** All modules that a model can extend, by name. */
async function parsedModules(): Promise<Readonly<Record<string, unknown>>> {
  const parse = await tlaParser();
  const files = (await listFolder(SPEC)).filter((file) => file.endsWith('.tla'));
  const modules = files.map(async (file) => {
    const module = parse(await readFile(join(SPEC, file), 'utf8'), file);
    return [module.name, module] as const;
  });
  return Object.fromEntries(await Promise.all(modules));
}

/** Collects the page's data: the text of `Raft.tla`, the models, and the definitions that each weakening replaces. */
async function examples(): Promise<SpecExamples> {
  const all = await readWeakenings(SPEC);
  const texts = definitionsIn(await readFile(join(SPEC, 'weakenings', 'Weakenings.tla'), 'utf8'));
  const models = MODELS.map(async ({ title, weakenings: _, ...change }): Promise<SmallModel> => {
    const { root, config } = await modelJob(SPEC, change.model);
    // `weaken` applies the page's constants, checks and guide. With empty `breaks`, it breaks no rule.
    return {
      title,
      root: change.guide === undefined ? root : 'Guides',
      config: weaken(config, { name: title, breaks: {}, ...change }),
    };
  });
  const changes = MODELS.flatMap(({ title, weakenings }) =>
    weakenings.map((name): PreparedChange => {
      const weakening = all.find((one) => one.name === name);
      if (weakening === undefined) throw new Error(`there is no weakening ${name}`);
      const { story, source, breaks } = weakening;
      return { name, story, source, model: title, definitions: replacements(breaks, texts) };
    }),
  );
  const raft = await readFile(join(SPEC, 'Raft.tla'), 'utf8');
  return { raft, models: await Promise.all(models), changes };
}
