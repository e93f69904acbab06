/** The first part of a class report: everything that a person should look at. */
import type { StoredSubmission } from '../directory.ts';
import { keysOf } from '../intake/people.ts';
import { Separated, SubmissionLink } from './elements.tsx';
import { concernsOf } from './report-data.ts';
import type { SimilarCode } from './similar-code.ts';

/** The concerns of each submission that has any. */
export type ClassConcerns = ReadonlyMap<StoredSubmission, readonly string[]>;

const TWICE = 'the same student has another submission';
/** The part "Similar code" has the details of these concerns. */
const SIMILAR = {
  toClassmate: 'code similar to that of another student',
  toEarlier: 'code similar to that of an earlier class',
  toReference: 'code similar to the reference or a Raft of lab 2T',
} as const;

/** Adds the concerns that arise between submissions to those of each single one. */
export function concernsOfClass(
  all: readonly StoredSubmission[],
  similar: SimilarCode,
): ClassConcerns {
  const between: readonly (readonly [string, ReadonlySet<object>])[] = [
    [TWICE, withSharedAuthor(all)],
    [SIMILAR.toClassmate, new Set(similar.groups.flatMap(({ members }) => members))],
    [SIMILAR.toEarlier, new Set(similar.ofEarlier.map(({ one }) => one))],
    [SIMILAR.toReference, new Set(similar.ofReference)],
  ];
  return new Map(
    all.flatMap((one) => {
      const shared = between.flatMap(([concern, members]) => (members.has(one) ? concern : []));
      const concerns = [...concernsOf(one), ...shared];
      return concerns.length === 0 ? [] : [[one, concerns] as const];
    }),
  );
}

/** The submissions of which an author has another one, too. */
function withSharedAuthor(all: readonly StoredSubmission[]): ReadonlySet<StoredSubmission> {
  const firstWith = new Map<string, StoredSubmission>();
  const found = new Set<StoredSubmission>();
  for (const one of all) {
    const keys = one.people.flatMap((person) =>
      keysOf(person).ids.flatMap((id, kind) => (id ? `${kind} ${id}` : [])),
    );
    for (const key of keys) {
      const first = firstWith.get(key) ?? one;
      firstWith.set(key, first);
      if (first !== one) found.add(first).add(one);
    }
  }
  return found;
}

export interface AttentionProps {
  readonly concerns: ClassConcerns;
  /** The submissions that a fault of the machine or the kit left without a grade. */
  readonly ungraded: readonly string[];
  /** See `hasUnknownGaps`. */
  readonly hasGaps: boolean;
}

export function Attention({ concerns, ungraded, hasGaps }: AttentionProps) {
  if (concerns.size + ungraded.length === 0 && !hasGaps) return null;
  return (
    <>
      <h2 id="attention">Needs attention</h2>
      <ul class="plain">
        {hasGaps && (
          <li>
            <b>This grading is not finished, and may lack students. Add --resume.</b>
          </li>
        )}
        {ungraded.length > 0 && (
          <li>
            <b>{`${ungraded.length} × not graded yet, add --resume`}</b>: {ungraded.join(', ')}
          </li>
        )}
        {byConcern(concerns).map(([concern, members]) => (
          <li>
            <b>{`${members.length} × ${concern}`}</b>:{' '}
            <Separated by=", ">
              {members.map((one) => (
                <SubmissionLink to={one} />
              ))}
            </Separated>
            {Object.values<string>(SIMILAR).includes(concern) && (
              <>
                {' '}
                (<a href="#similar">compare</a>)
              </>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

/** Groups the submissions by their concerns, largest group first. */
function byConcern(
  concerns: ClassConcerns,
): readonly (readonly [string, readonly StoredSubmission[]])[] {
  const groups = new Map<string, StoredSubmission[]>();
  for (const [one, texts] of concerns) {
    for (const concern of texts) {
      const members = groups.get(concern) ?? [];
      members.push(one);
      groups.set(concern, members);
    }
  }
  return [...groups].sort(([, one], [, other]) => other.length - one.length);
}
