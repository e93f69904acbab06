/** The jobs for TLC and for the kit's own checker: the models of `spec/` and the weakenings of `spec/weakenings/`. */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { decodeText } from '../../../base/decode.ts';
import { withLineFeeds } from '../syntax/source.ts';
import { readRows } from './json-table.ts';

/** A specification with one rule broken on purpose: a row of a table in `spec/weakenings/`. */
export interface Weakening {
  readonly name: string;
  /** Maps each broken definition of the specification to its replacement. */
  readonly breaks: Readonly<Record<string, string>>;
  /** An operator of `Guides.tla` that restricts the order of events; any order is allowed by default. */
  readonly guide?: string;
  readonly model: string;
  /** Constants that differ from the model, to get the smallest model in which a property is violated. */
  readonly constants: Readonly<Record<string, string>>;
  /** The property that must be violated first. */
  readonly violates: string;
  /** The number of steps in a shortest counterexample. */
  readonly steps: number;
  readonly story: string;
  readonly source: string;
  /**
   * The properties to check; by default, all properties of the model. Set it to isolate one property, for example
   * when TLC does not report which property is violated.
   */
  readonly checks?: readonly string[];
}

/** The parts of a weakening that determine its configuration. Leave `breaks` empty to vary a correct model. */
export type ModelChange = Pick<
  Weakening,
  'name' | 'breaks' | 'guide' | 'model' | 'constants' | 'checks'
>;

/** A root module and its configuration. */
export interface Job {
  readonly name: string;
  readonly root: string;
  readonly config: string;
  /** Texts of additional modules, by file name. */
  readonly modules?: Readonly<Record<string, string>>;
  /** Set if the job takes the random steps of one of the kit's wide models, so that only random walks can check it. */
  readonly isWide?: true;
  /** Set if these steps are those of `Stories.tla`. */
  readonly isDrawn?: true;
}

/**
 * Returns the folders that hold modules and configurations, in the order of the search. The kit's models lie beside
 * `Raft.tla`, where plain TLC finds all that they extend; `models/` is for a user's own.
 */
export function moduleFolders(spec: string): readonly string[] {
  return ['models', 'weakenings', '.']
    .map((part) => join(spec, part))
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory());
}

/** Returns the path of a module or a configuration, such as `MCElection.cfg`. */
export function specFile(spec: string, file: string): string {
  const paths = moduleFolders(spec).map((folder) => join(folder, file));
  return paths.find((path) => existsSync(path)) ?? join(spec, file);
}

/** Returns the names of all models in alphabetical order. */
export async function modelNames(spec: string): Promise<readonly string[]> {
  const files = await Promise.all(moduleFolders(spec).map((folder) => readdir(folder)));
  return [...new Set(files.flat())]
    .filter((file) => !file.startsWith('.') && file.endsWith('.cfg'))
    .map((file) => file.slice(0, -'.cfg'.length))
    .sort();
}

/** Returns the weakenings of `Raft.tla`. */
export function readWeakenings(spec: string): Promise<readonly Weakening[]> {
  return readTable(join(spec, 'weakenings', 'weakenings.json'));
}

/** Returns the weakenings of `Service.tla`; none if the folder specifies only Raft. */
export function readServiceWeakenings(spec: string): Promise<readonly Weakening[]> {
  return readTable(join(spec, 'weakenings', 'service-weakenings.json'));
}

/** Returns the weakenings of the modules that extend `Raft.tla`; none if the folder lacks them. */
export function readExtensionWeakenings(spec: string): Promise<readonly Weakening[]> {
  return readTable(join(spec, 'weakenings', 'extension-weakenings.json'));
}

async function readTable(file: string): Promise<readonly Weakening[]> {
  const constant = v.union([v.string(), v.pipe(v.number(), v.toString())]);
  const row = v.object({
    name: v.string(),
    breaks: v.record(v.string(), v.string()),
    guide: v.exactOptional(v.string()),
    model: v.string(),
    constants: v.record(v.string(), constant),
    violates: v.string(),
    steps: v.optional(v.number(), 0),
    story: v.optional(v.string(), ''),
    source: v.optional(v.string(), ''),
    checks: v.exactOptional(v.array(v.string())),
  });
  return readRows(file, row);
}

/** The specification that a model checks, by the start of its name. It is empty for plain Raft. */
export function familyOf(model: string): string {
  return /^MC(Service|Steady|Joint|Disk|Chunks)/.exec(model)?.[1] ?? '';
}

/** Returns the job for a model. */
export async function modelJob(spec: string, model: string): Promise<Job> {
  return withWidth(spec, { name: model, root: model, config: await configOf(spec, model) });
}

/** The modules in which the kit defines a specification with random steps. */
const WIDE_MODULES = [
  'MCWide',
  'MCSteadyWide',
  'MCDiskWide',
  'MCServiceWide',
  'MCIdealLogWide',
  'Stories',
];

/** Sets `isWide` if a job's SPECIFICATION is one of the kit's with random steps. */
export function withWidth(spec: string, job: Job): Job {
  const [, formula] = /^SPECIFICATION (\w+)/m.exec(job.config) ?? [];
  const read = moduleReader(spec, job);
  const texts = extendedBy(job.root, read)
    .filter((name) => WIDE_MODULES.includes(name))
    .map(read);
  const isDefinedThere = texts.some((text) => text.includes(`\n${formula} ==`));
  // A user's module can have the same name as one of the kit's.
  const isRandom = texts.some((text) => text.includes('RandomElement('));
  if (!isDefinedThere || !isRandom) return job;
  return { ...job, isWide: true, ...(formula === 'StorySpec' && { isDrawn: true }) };
}

/** True if a job draws stories, with the specification of `Stories.tla`. */
export function drawsStories({ isDrawn }: Job): boolean {
  return isDrawn === true;
}

export type ReadModule = (name: string) => string;

/** Returns a function that reads a module, from the job or else from `spec`. A missing module is the empty text. */
export function moduleReader(spec: string, job: Job | undefined): ReadModule {
  return (name) => {
    const ofJob = job?.modules?.[`${name}.tla`];
    if (ofJob !== undefined) return withLineFeeds(ofJob);
    const path = specFile(spec, `${name}.tla`);
    return existsSync(path) ? withLineFeeds(decodeText(readFileSync(path))) : '';
  };
}

/** Matches a line such as `EXTENDS Raft, TLC`, and captures the list of names. */
const EXTENDS = /^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)/m;

/** Returns a module and all that it extends. */
export function extendedBy(root: string, read: ReadModule): readonly string[] {
  const names = new Set([root]);
  // The loop also visits the names that it adds.
  for (const name of names) {
    const list = EXTENDS.exec(read(name))?.[1];
    for (const parent of list?.split(/\s*,\s*/) ?? []) names.add(parent);
  }
  return [...names];
}

/** Returns the job for a weakening. Its root module adds the mistakes to the module of the model. */
export async function weakeningJob(spec: string, weakening: ModelChange): Promise<Job> {
  const { name, model, guide } = weakening;
  const root = `${guide === undefined ? '' : 'Guided'}${model}Weakened`;
  const mistakes = `${familyOf(model)}Weakenings`;
  const parts = [mistakes, ...(guide === undefined ? [] : ['Guides']), model];
  const text = `---- MODULE ${root} ----\nEXTENDS ${parts.join(', ')}\n====\n`;
  const config = weaken(await configOf(spec, model), weakening);
  return withWidth(spec, { name, root, config, modules: { [`${root}.tla`]: text } });
}

/** Applies a weakening to a different model. All properties of that model are checked. */
export function weakenedIn(model: string, { name, breaks }: Weakening): ModelChange {
  return { name, breaks, model, constants: {} };
}

/** True if a job has the specification of `MCLiveness.tla`, with its fairness conditions. */
export function usesLiveSpec({ config }: Job): boolean {
  return /^SPECIFICATION MCLiveSpec$/m.test(config);
}

/** Switches off the goals of a model: its witnesses, and the end of its guide. */
export function withoutGoals(job: Job): Job {
  const hasGoals = /^\s*(Witnesses =|Guide <-)/m.test(job.config);
  return hasGoals ? { ...job, config: `CONSTANT Goals = {}\n${job.config}` } : job;
}

/** Removes VIEW and SYMMETRY from a configuration, so that no two states count as one. */
export function withAllStates(config: string): string {
  return config.replace(/^(SYMMETRY|VIEW) .*\n/gm, '');
}

/** Derives the configuration of a weakening from that of its model. The model's witnesses do not apply to it. */
export function weaken(config: string, weakening: ModelChange): string {
  const { name, breaks, guide, constants, checks } = weakening;
  // In the kit's `.cfg` files, each constant has a line of its own, indented by four spaces.
  let text = config.replace(/^ {4}Witnesses = \{[^}]*\}\n/m, '');
  for (const [constant, value] of Object.entries(constants)) {
    const line = new RegExp(`^    ${constant} = .*$`, 'm');
    if (!line.test(text)) throw new Error(`${name}: ${weakening.model} has no ${constant}`);
    text = text.replace(line, `    ${constant} = ${value}`);
  }
  for (const [of, by] of Object.entries(breaks)) text = override(text, of, by);
  if (guide !== undefined) text = guided(text, guide);
  return checks === undefined ? text : onlyChecks(text, checks);
}

/**
 * Adds the line `of <- by`, and removes an earlier line for the same definition. The new line must be among the
 * constants, so it goes before the line for `FirstEntries`.
 */
function override(config: string, of: string, by: string): string {
  const line = new RegExp(`^    ${of} <- .*\n`, 'm');
  return config
    .replace(line, '')
    .replace('    FirstEntries <-', `    ${of} <- ${by}\n    FirstEntries <-`);
}

/**
 * Adds a guide. Removes SYMMETRY, because a guide names specific servers. Raises the event budgets, because the guide
 * already limits the events.
 */
function guided(config: string, guide: string): string {
  // `MayStand` is the set of servers that can start an election. A guide can choose any, and can name s1 to s5.
  const servers = /^ {4}Server = (.*)$/m.exec(config)?.[1] ?? '';
  return override(config, 'Guide', guide)
    .replace(/^ {4}MayStand = .*$/m, `    MayStand = ${servers}`)
    .replace(/^ {4}s1 = .*$/m, '    s1 = s1 s2 = s2 s3 = s3 s4 = s4 s5 = s5')
    .replace(
      /^( {4}(ElectionTimeouts|ClientRequests|Restarts|Snapshots|Changes)) = .*$/gm,
      '$1 = 9',
    )
    .replace(/^SYMMETRY .*$/m, 'ACTION_CONSTRAINT Follows');
}

/** Matches the section `INVARIANTS` of a configuration, up to `PROPERTIES` or the end of the text. */
const INVARIANTS_SECTION = /^INVARIANTS[\s\S]*?(?=^PROPERTIES|(?![\s\S]))/m;

/** Replaces the invariants and properties with these. A name stays an invariant if the configuration had it as one. */
function onlyChecks(config: string, checks: readonly string[]): string {
  const invariants = INVARIANTS_SECTION.exec(config)?.[0] ?? '';
  const lines = checks.map((check) =>
    invariants.includes(`    ${check}\n`) ? `INVARIANT ${check}\n` : `PROPERTY ${check}\n`,
  );
  return withoutChecks(config) + lines.join('');
}

/** Removes the invariants and properties, which are at the end. */
export function withoutChecks(config: string): string {
  return config.replace(/^(INVARIANTS|PROPERTIES)[\s\S]*/m, '');
}

/** Reads a configuration without a byte order mark and with LF, as the edits of a weakening expect it. */
async function configOf(spec: string, model: string): Promise<string> {
  const saved = decodeText(await readFile(specFile(spec, `${model}.cfg`)));
  return saved.replace(/\r\n?/g, '\n');
}
