/**
 * Reads the TLA+ modules of a link, and checks all that the translation for the solver takes for granted.
 *
 * A link is the proof that a module of Raft, such as Raft.tla, implements Core.tla, an abstract Raft that Proof.tla
 * proves safe. A module such as Link.tla has both sets of variables, and defines the coupling: the predicate that
 * relates a state of Raft to a state of Core.
 *
 * A replacement makes one definition stand for another, as `Belongs <- JointBelongs` does in a model's `.cfg` file. The
 * extensions of Raft.tla use replacements to change its rules.
 */
import {
  checkNames,
  conjuncts,
  definitionsOf,
  nameOf,
  type ProofModules,
  readModule,
  required,
} from '../proof/modules.ts';
import { refuse, unsupported } from '../proof/symbolic.ts';
import { EVER, FIGURE_3 } from '../proof/theorems.ts';
import { standardModules } from '../standard/index.ts';
import type { Definition, Expr, Instance, Module } from '../syntax/ast.ts';
import { parseConfig } from '../syntax/config.ts';
import type { Parse } from '../syntax/parse.ts';
import { conditionsOf } from './definedness.ts';
import { placed, setAt } from './evaluate.ts';
import { modelsOf, replacementsOf } from './replacements.ts';
import { appliedIn, type LinkNames, scopeOf } from './scope.ts';
import { LogSorts } from './sequences.ts';
import { allOfSort, groupOf, SERVERS } from './sets.ts';
import { call, ofSort } from './terms.ts';
import { type LinkValue, NIL } from './values.ts';

/** A module of Raft, and the module that links it to Core.tla. */
export interface LinkedModule {
  /** The name of the module of Raft. */
  readonly of: string;
  /** The name of its formula `Init /\ [][Next]_vars`. */
  readonly spec: string;
  /** The name of the module that links it. */
  readonly root: string;
  /** The name of the coupling in `root`. */
  readonly coupling: string;
  /**
   * The replacements for definitions that the coupling and the steps of Core in Link.tla use. The replacements for
   * Raft's own rules are read from the models.
   */
  readonly replaced: Readonly<Record<string, string>>;
  /** A model of the module. It can show a state in which a rule fails. */
  readonly model: string;
}

export const RAFT_LINK: LinkedModule = {
  of: 'Raft',
  spec: 'Spec',
  root: 'Link',
  coupling: 'Coupled',
  replaced: {},
  model: 'MCRules',
};

const prefixed = (prefix: string, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(names.map((name) => [name, prefix + name]));

export const EXTENSION_LINKS: readonly LinkedModule[] = [
  {
    ...RAFT_LINK,
    of: 'RaftSteady',
    spec: 'SteadySpec',
    root: 'SteadyLink',
    coupling: 'SteadyCoupled',
    model: 'MCSteady',
  },
  {
    ...RAFT_LINK,
    of: 'RaftJoint',
    spec: 'JointSpec',
    root: 'JointLink',
    model: 'MCJointRules',
    replaced: prefixed('Joint', ['CurrentVoters', 'StoredVoters', 'Entry', 'Snapshot']),
  },
  {
    of: 'RaftDisk',
    spec: 'DiskSpec',
    root: 'DiskLink',
    coupling: 'DiskCoupled',
    model: 'MCDisk',
    replaced: prefixed('Disk', ['Elect', 'Grow', 'Lead', 'Copied']),
  },
];

export interface LinkModules {
  readonly link: LinkedModule;
  /** The replacements that the models of the module share. */
  readonly replacements: LinkedModule['replaced'];
  readonly proof: ProofModules;
  /** The meaning of the names in the linking module, with all replacements. */
  readonly names: LinkNames;
  /** The meaning of the names in Proof.tla, Core.tla and Logs.tla. */
  readonly coreNames: LinkNames;
  readonly raftVariables: readonly string[];
  readonly spec: Definition;
  readonly coupling: Definition;
  /** RaftProperties.tla, which states the properties in Figure 3 of the paper. */
  readonly properties: Module;
  /** The assumption `COUNTING`, as Link.tla states it. */
  readonly counting: Expr;
}

/** The translation relies on these, so the modules must state each with `ASSUME`. */
const ASSUMPTIONS = [
  'IsFiniteSet(Server)',
  'Server # {}',
  String.raw`InitialServers \subseteq Server`,
  String.raw`Nil \notin Server`,
  'Value # {}',
];

/**
 * A fact about sizes that the solver cannot derive, and from which it proves that majorities overlap: if p and q share
 * no server, their parts in c and d together fit into the union of c and d.
 */
const COUNTING = String.raw`\A c, d, p, q \in SUBSET Server : (\E j \in p : j \in q) \/ 2 * Cardinality(p \cap c) + 2 * Cardinality(q \cap d) <= Cardinality(c) + Cardinality(d) + Cardinality((c \ d) \cup (d \ c))`;

/** The symbolic value of each constant that a module may declare. */
const CONSTANTS = new Map<string, LinkValue>([
  ['Server', SERVERS],
  ['InitialServers', groupOf(call('InitialServers', ofSort('Group'), []))],
  ['Value', allOfSort('Value')],
  ['Nil', NIL],
]);

/**
 * Reads the linking module and all that it extends.
 *
 * @param models - The names of all models in the folder.
 * @throws SpecError if a module lacks something that the proof needs, or uses something that it does not support.
 */
export function readLink(
  link: LinkedModule,
  proof: ProofModules,
  parse: Parse,
  readModuleText: (file: string) => string,
  models: readonly string[],
): LinkModules {
  const parsed = new Map(Object.values(proof).map((module: Module) => [module.at.file, module]));
  const read = (name: string): Module => {
    const module = parsed.get(`${name}.tla`) ?? readModule(name, parse, readModuleText);
    parsed.set(`${name}.tla`, module);
    return module;
  };
  const root = read(link.root);
  const modules = [...extendedBy(root, read)];
  checkNames(root, read);

  /** Returns a module that the root must extend. */
  const extended = (name: string): Module =>
    modules.includes(read(name)) ? read(name) : refuse(root, `this module must extend ${name}`);
  /** Returns a formula that a module must state with `ASSUME`. */
  const assumed = (text: string): Expr =>
    assumption(text, modules, parse) ?? refuse(root, `the proof needs ASSUME ${text}`);
  ASSUMPTIONS.forEach(assumed); // Refuses a missing one.
  const instance = instanceOfProof(extended('Link'));

  // The link must not replace a rule of Raft or a part of a property. It would then prove another theorem.
  const rules = [...extendedBy(extended(link.of), read)].flatMap(definitionsOf);
  const claimed = usedBy([...FIGURE_3, EVER], modules.flatMap(definitionsOf));
  const rule = [...rules, ...claimed].find(({ name }) => Object.hasOwn(link.replaced, name));
  if (rule !== undefined) refuse(rule, `${link.root}.tla replaces ${rule.name}; rename this one`);

  // The names get their meanings with the replacements of both the link and the models.
  const configs = modelsOf(link, models).map((name) => `${name}.cfg`);
  const replacements = replacementsOf(
    rules,
    new Map(configs.map((file) => [file, parseConfig(readModuleText(file), file)])),
  );
  const names = namesOf(modules, { ...link.replaced, ...replacements });
  const coreNames = coreNamesOf(proof, instance, extended('Link'), names);
  const coreVariables = [...coreNames.variables.values()];
  return {
    link,
    replacements,
    proof,
    names: { ...names, instances: new Map([[String(instance.name), coreNames]]) },
    coreNames,
    raftVariables: [...names.variables.keys()].filter((name) => !coreVariables.includes(name)),
    spec: names.definitions.get(required(extended(link.of), link.spec).name) as Definition,
    coupling: names.definitions.get(link.coupling) ?? required(root, link.coupling),
    properties: extended('RaftProperties'),
    counting: assumed(COUNTING),
  };
}

/**
 * Returns the definitions with these names, and all that they use, directly or not. TLA+ defines a name before it is
 * used, so one backward pass finds them all.
 */
function usedBy(names: readonly string[], all: readonly Definition[]): Definition[] {
  const used = new Set(names);
  for (const { name, body } of all.toReversed())
    if (used.has(name)) for (const each of appliedIn(body)) used.add(each);
  return all.filter(({ name }) => used.has(name));
}

/**
 * Returns a module and all that it extends, the module itself last. Refuses what the translation does not support.
 *
 * @param ancestors - The modules whose `EXTENDS` has led here.
 */
function extendedBy(
  module: Module,
  read: (name: string) => Module,
  found = new Set<Module>(),
  ancestors: readonly Module[] = [],
): Set<Module> {
  if (ancestors.includes(module)) refuse(module, 'this module extends itself');
  for (const { name } of module.extends) {
    if (!standardModules.has(name)) extendedBy(read(name), read, found, [...ancestors, module]);
  }
  for (const unit of module.units) {
    if (unit.type === 'recursive' || unit.type === 'module')
      unsupported(unit, unit.type.toUpperCase());
    if (unit.type === 'instance' && (unit.name === null || unit.params.length > 0))
      unsupported(unit, 'this form of INSTANCE');
    if ('local' in unit && unit.local) unsupported(unit, 'LOCAL');
    if (unit.type === 'definition' && unit.isFunction) unsupported(unit, 'this form of definition');
  }
  return found.add(module);
}

/** Finds the conjunct of an `ASSUME` that has the same syntax tree as `text`. */
function assumption(text: string, modules: readonly Module[], parse: Parse): Expr | undefined {
  const assumptionsOf = ({ units }: Module): Expr[] =>
    units.flatMap((unit) => (unit.type === 'assume' ? conjuncts(unit.body) : []));
  const shape = (expr: unknown): string =>
    JSON.stringify(expr, (key, value: unknown) => (key === 'at' ? undefined : value));
  const [wanted] = assumptionsOf(parse(`---- MODULE A ----\nASSUME ${text}\n====`, 'A.tla'));
  return modules.flatMap(assumptionsOf).find((each) => shape(each) === shape(wanted));
}

const variablesOf = ({ units }: Module): string[] =>
  units.flatMap((unit) => (unit.type === 'variables' ? unit.names : []));

const constantsOf = ({ units }: Module): string[] =>
  units.flatMap((unit) => (unit.type === 'constants' ? unit.params.map(({ name }) => name) : []));

/** Collects the definitions, variables and constants of some modules, and applies the replacements. */
export function namesOf(modules: readonly Module[], replaced: LinkedModule['replaced']): LinkNames {
  const written = new Map(modules.flatMap(definitionsOf).map((each) => [each.name, each]));
  const root = modules.at(-1) as Module;
  const defined = (name: string): Definition =>
    written.get(name) ?? refuse(root, `${name} is not defined; the proof needs it`);
  const definitions = new Map(written);
  for (const [old, name] of Object.entries(replaced))
    definitions.set(defined(old).name, defined(name));
  for (const module of modules) {
    const other = constantsOf(module).find((name) => !CONSTANTS.has(name));
    if (other !== undefined) unsupported(module, `the constant ${other}`);
  }
  const constants = new Map(
    [...CONSTANTS].filter(([name]) => modules.some((module) => constantsOf(module).includes(name))),
  );
  const variables = new Map(modules.flatMap(variablesOf).map((name) => [name, name]));
  const plain = { definitions, variables, constants, instances: new Map(), sorts: null };
  // Entries and logs get their own sorts (types) in the solver. These are built from the set `Entry`, so that set is
  // evaluated first, without them.
  const { body } = definitions.get('Entry') ?? defined('Entry');
  const [condition] = conditionsOf(body, scopeOf(plain));
  if (condition !== undefined) unsupported(condition, 'an Entry that may have no value');
  const sorts = placed(body, () => new LogSorts(setAt(body, scopeOf(plain))));
  return { ...plain, constants: new Map(constants).set('Entry', sorts.entries), sorts };
}

/** Returns the line `C == INSTANCE Proof WITH …` of Link.tla. */
function instanceOfProof(link: Module): Instance {
  const [instance, second] = link.units.filter((unit) => unit.type === 'instance');
  if (instance?.module === 'Proof' && second === undefined) return instance;
  return refuse(second ?? instance ?? link, 'this module must have one INSTANCE, of Proof');
}

/**
 * Returns the meaning of the names behind `C!`, the instance of Proof.tla. Each variable of Core must be a variable of
 * its own in Link.tla, and each constant must be that of Raft.
 */
function coreNamesOf(
  { logs, core, proof }: ProofModules,
  instance: Instance,
  link: Module,
  names: LinkNames,
): LinkNames {
  const renamed = new Map(instance.substitutions.map(({ name, value }) => [name, nameOf(value)]));
  if (renamed.size < instance.substitutions.length)
    refuse(instance, 'this INSTANCE substitutes a name twice');
  const variables = new Map(variablesOf(core).map((name) => [name, renamed.get(name) ?? name]));
  const ofCore = [...variables.values()].sort().join();
  const ofLink = variablesOf(link).sort().join();
  if (ofCore !== ofLink) {
    refuse(instance, 'the variables of Link.tla must stand for those of Core.tla, one for one');
  }
  const constant = (name: string): [string, LinkValue] => {
    const value = names.constants.get(name);
    if (value === undefined || renamed.has(name))
      refuse(instance, `the constant ${name} of Logs.tla must be that of Raft.tla`);
    return [name, value];
  };
  const definitions = new Map(
    [logs, core, proof].flatMap(definitionsOf).map((each) => [each.name, each]),
  );
  return { ...names, definitions, variables, constants: new Map(constantsOf(logs).map(constant)) };
}
