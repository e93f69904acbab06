/** Reads the modules of a link, and checks all that the translator takes for granted. */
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
  readonly of: string;
  readonly spec: string;
  readonly root: string;
  readonly coupling: string;
  /** The definitions of the coupling that the link replaces. Those of the module come from its models. */
  readonly replaced: Readonly<Record<string, string>>;
  /** The model that can show a state in which a rule fails. */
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
  readonly names: LinkNames;
  readonly coreNames: LinkNames;
  readonly raftVariables: readonly string[];
  readonly spec: Definition;
  readonly coupling: Definition;
  readonly properties: Module;
  /** The assumption from which `MajoritiesMeet` follows. */
  readonly counting: Expr;
}

/** The translator relies on these, so the modules must state them. */
const ASSUMPTIONS = [
  'IsFiniteSet(Server)',
  'Server # {}',
  String.raw`InitialServers \subseteq Server`,
  String.raw`Nil \notin Server`,
  'Value # {}',
];

const COUNTING = String.raw`\A c, d, p, q \in SUBSET Server : (\E j \in p : j \in q) \/ 2 * Cardinality(p \cap c) + 2 * Cardinality(q \cap d) <= Cardinality(c) + Cardinality(d) + Cardinality((c \ d) \cup (d \ c))`;

const CONSTANTS = new Map<string, LinkValue>([
  ['Server', SERVERS],
  ['InitialServers', groupOf(call('InitialServers', ofSort('Group'), []))],
  ['Value', allOfSort('Value')],
  ['Nil', NIL],
]);

/** @param models - The names of all models in the folder. */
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
  const extended = (name: string): Module =>
    modules.includes(read(name)) ? read(name) : refuse(root, `this module must extend ${name}`);
  const assumed = (text: string): Expr =>
    assumption(text, modules, parse) ?? refuse(root, `the proof needs ASSUME ${text}`);
  ASSUMPTIONS.forEach(assumed);
  const instance = instanceOfProof(extended('Link'));
  const rules = [...extendedBy(extended(link.of), read)].flatMap(definitionsOf);
  const claimed = usedBy([...FIGURE_3, EVER], modules.flatMap(definitionsOf));
  const rule = [...rules, ...claimed].find(({ name }) => Object.hasOwn(link.replaced, name));
  if (rule !== undefined) refuse(rule, `${link.root}.tla replaces ${rule.name}; rename this one`);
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

/** Returns the definitions with these names, and all that they use. A definition stands before its uses. */
function usedBy(names: readonly string[], all: readonly Definition[]): Definition[] {
  const used = new Set(names);
  for (const { name, body } of all.toReversed())
    if (used.has(name)) for (const each of appliedIn(body)) used.add(each);
  return all.filter(({ name }) => used.has(name));
}

function extendedBy(
  module: Module,
  read: (name: string) => Module,
  found = new Set<Module>(),
  open: readonly Module[] = [],
): Set<Module> {
  if (open.includes(module)) refuse(module, 'this module extends itself');
  for (const { name } of module.extends) {
    if (!standardModules.has(name)) extendedBy(read(name), read, found, [...open, module]);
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

export function namesOf(modules: readonly Module[], replaced: LinkedModule['replaced']): LinkNames {
  const own = new Map(modules.flatMap(definitionsOf).map((each) => [each.name, each]));
  const [root = null] = modules.slice(-1);
  const defined = (name: string): Definition =>
    own.get(name) ?? refuse(root as Module, `${name} is not defined; the proof needs it`);
  const definitions = new Map(own);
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
  const { body } = definitions.get('Entry') ?? defined('Entry');
  const [partial] = conditionsOf(body, scopeOf(plain));
  if (partial !== undefined) unsupported(partial, 'an Entry that may have no value');
  const sorts = placed(body, () => new LogSorts(setAt(body, scopeOf(plain))));
  return { ...plain, constants: new Map(constants).set('Entry', sorts.entries), sorts };
}

function instanceOfProof(link: Module): Instance {
  const [instance, second] = link.units.filter((unit) => unit.type === 'instance');
  if (instance?.module === 'Proof' && second === undefined) return instance;
  return refuse(second ?? instance ?? link, 'this module must have one INSTANCE, of Proof');
}

/** Each variable of Core must be a variable of its own in Link.tla, and each constant must be that of Raft. */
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
  if (`${[...variables.values()].sort()}` !== `${variablesOf(link).sort()}`) {
    refuse(instance, 'the variables of Link.tla must stand for those of Core.tla, one for one');
  }
  const constant = (name: string): [string, LinkValue] => [
    name,
    (renamed.has(name) ? undefined : names.constants.get(name)) ??
      refuse(instance, `the constant ${name} of Logs.tla must be that of Raft.tla`),
  ];
  const definitions = new Map(
    [logs, core, proof].flatMap(definitionsOf).map((each) => [each.name, each]),
  );
  return { ...names, definitions, variables, constants: new Map(constantsOf(logs).map(constant)) };
}
