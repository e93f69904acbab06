/**
 * Mutants, variants and habits: the Rafts with which the labs are tested. Nearly all are the reference with a few edits.
 *
 * A mutant has one bug, and its lab must kill it: some scenario fails. A variant is correct, and no
 * scenario may fail ("blame") it. Some variants are written from scratch, because an edit keeps most of the reference's
 * design. A habit is a harmless mistake that many students make, and must cost only a few points.
 *
 * Lab 3 has mutants and variants of the reference service, see `services.ts`.
 */
import type { LabId } from '../../skeleton/contract/index.ts';
import type { Feature } from '../run/lab.ts';
import type { Edit } from '../sandbox/compile/bundle.ts';

interface EditedRaft {
  /** In kebab case. */
  readonly id: string;
  /** A mutant: what the code does wrong, and what that leads to. A variant: what differs, and why it is correct. */
  readonly story: string;
  readonly edits: readonly Edit[];
}

/** A Raft with one bug. */
export interface Mutant extends EditedRaft {
  readonly kind: 'mutant';
  /** The first lab that must kill it. */
  readonly lab: LabId;
  /** Where the bug was seen, or which sentence of the paper it breaks. */
  readonly source: string;
  /**
   * The correct Raft that is changed, if it is not the reference. `batching` is the variant
   * `one-entry-and-empty-heartbeats`. It shows bugs that the reference hides, because the reference sends up to 64
   * entries per message.
   */
  readonly host?: 'batching';
  /**
   * True if the bug is known to lose committed data, or to make servers apply different commands. The site then searches
   * for such a run and shows it, and its build fails if it finds none.
   */
  readonly losesData?: true;
  /** True if a scenario of its lab shows a violation of a safety rule, which caps the points. `losesData` implies it. */
  readonly breaksSafety?: true;
  /**
   * True if the bug is that a handler throws, returns invalid data or never returns. Otherwise such a run does not kill
   * the mutant, because a mistake in its edit would have the same effect.
   */
  readonly crashes?: true;
}

/** A correct Raft that differs from the reference. */
export interface Variant extends EditedRaft {
  readonly kind: 'variant';
  /** It is correct only for the labs without this feature. By default, it is correct for all labs. */
  readonly lacks?: Feature;
  /** True if it differs in the extensions. It then plays labs 2F and 2G in place of the others. */
  readonly isExtended?: true;
  /** True if it is for a slow disk. It then plays lab 2H in place of the others. */
  readonly hasSlowDisk?: true;
  /** Only for a service: the last lab for which it is correct. */
  readonly lastLab?: LabId;
  /** The folder of a Raft or a service that is written from scratch, next to this file. Default: the reference. */
  readonly folder?: string;
}

/** A Raft or a service with one harmless mistake. */
export interface Habit extends EditedRaft {
  readonly kind: 'habit';
  /** The first lab that must deduct points for it. */
  readonly lab: LabId;
  /** It is harmless only for the labs without this feature. */
  readonly lacks?: Feature;
}

/** A Raft that the labs must kill, or must pass. */
export type TestedRaft = Mutant | Variant;

/**
 * A mutant, variant or habit as a table lists it. The key of the row is the id, a single edit needs no list, and line
 * breaks in the story count as spaces.
 */
type RaftRow<Raft extends TestedRaft | Habit> = Omit<Raft, 'id' | 'kind' | 'lab' | 'edits'> & {
  readonly edits: Edit | readonly Edit[];
};

/** Puts the story of a row on one line, and makes its edits a list. */
function normalized<Raft extends TestedRaft | Habit>(row: RaftRow<Raft>) {
  return { ...row, story: row.story.replace(/\s+/g, ' '), edits: [row.edits].flat() };
}

export function mutantsOf(
  lab: LabId,
  table: Readonly<Record<string, RaftRow<Mutant>>>,
): readonly Mutant[] {
  return Object.entries(table).map(([id, row]) => ({
    ...normalized(row),
    kind: 'mutant',
    id,
    lab,
  }));
}

export function habitsOf(
  lab: LabId,
  table: Readonly<Record<string, RaftRow<Habit>>>,
): readonly Habit[] {
  return Object.entries(table).map(([id, row]) => ({ ...normalized(row), kind: 'habit', id, lab }));
}

/** Variants by id, so that others can use their edits. */
export function variantsOf<Id extends string>(
  table: Readonly<Record<Id, RaftRow<Variant>>>,
): Readonly<Record<Id, Variant>> {
  const all = Object.entries<RaftRow<Variant>>(table).map(([id, row]): [string, Variant] => {
    return [id, { ...normalized(row), kind: 'variant', id }];
  });
  return Object.fromEntries(all) as Record<Id, Variant>;
}

/** Returns a function that creates edits for one file. */
export function editsOf(file: string) {
  return (find: string, replace: string): Edit => ({ file, find, replace });
}

/** Edits of the reference: `change.log('old', 'new')` replaces a text that appears exactly once in `log.ts`. */
export const change = {
  assert: editsOf('assert.ts'),
  commit: editsOf('commit.ts'),
  configuration: editsOf('configuration.ts'),
  effects: editsOf('effects.ts'),
  election: editsOf('election.ts'),
  log: editsOf('log.ts'),
  membership: editsOf('membership.ts'),
  quorum: editsOf('quorum.ts'),
  raft: editsOf('raft.ts'),
  replication: editsOf('replication.ts'),
  restart: editsOf('restart.ts'),
  snapshot: editsOf('snapshot.ts'),
  term: editsOf('term.ts'),
  timing: editsOf('timing.ts'),
};

/**
 * Switches off the assertions of the reference. A student's Raft has none, so the scenarios must catch each bug without
 * their help.
 */
export const withoutAssertions = change.assert(
  'if (!condition) throw',
  'if (condition === null) throw',
);

/** A leader always ignores rejections of entries that it counts as acknowledged. */
export const believesItsMatchIndex = change.replication(
  'const matched = hasChangedServers(s) ? 0 : matchIndexOf(s, m.from);',
  'const matched = matchIndexOf(s, m.from);',
);

/** Every newer term restarts the election timer. This is harmless only with a pre-vote. */
export const newerTermRestartsTheTimer = change.term(
  'return rule.restart ?',
  'return rule.restart || after.currentTerm > before.currentTerm ?',
);

/** Takes the extensions of the later labs out of the reference, so that only plain Raft is bundled. */
export const PLAIN: readonly Edit[] = [
  editsOf('raft.ts')("import { extend } from './extensions/index.ts';", ''),
  editsOf('raft.ts')('export const extended: Raft = extend(raft);', ''),
  editsOf('raft.ts')("import { withSlowDisk } from './disk/writes.ts';", ''),
  editsOf('raft.ts')('export const onSlowDisk: Raft = withSlowDisk(raft);', ''),
  editsOf('raft.ts')("import { withFlowControl } from './flow/flow-control.ts';", ''),
  editsOf('raft.ts')('export const pipelined: Raft = withFlowControl(raft);', ''),
];

/** An edit that adds `import { names }` to a file of the reference, for the code of another edit. */
export function importing(
  chapter: keyof typeof change,
  names: string,
  from: keyof typeof change,
): Edit {
  return change[chapter](
    ' * @module\n */\n',
    ` * @module\n */\nimport { ${names} } from './${from}.ts';\n`,
  );
}
