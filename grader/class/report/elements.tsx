/** Small components that several parts of a class report use. */
import { type ComponentChildren, toChildArray } from 'preact';
import { wellFormed } from '../../grade/formats/text.ts';
import type { StoredSubmission } from '../directory.ts';
import { FAILURES_PAGE, nameOf } from './report-data.ts';

/** The props of a part that needs only the submissions. */
export interface ClassProps {
  readonly all: readonly StoredSubmission[];
}

interface SubmissionLinkProps {
  readonly to: StoredSubmission;
  /** Default: the page with its failures. */
  readonly file?: string;
  readonly title?: string;
  /** Default: the names of its students. */
  readonly children?: string;
}

/** A link to a file of a submission, for a page in the results folder. */
export function SubmissionLink({ to, file = FAILURES_PAGE, title, children }: SubmissionLinkProps) {
  return (
    <a
      title={title}
      href={`submissions/${encodeURIComponent(wellFormed(to.folder ?? to.id))}/${file}`}
    >
      {children ?? nameOf(to)}
    </a>
  );
}

interface SeparatedProps {
  readonly by: ComponentChildren;
  readonly children: ComponentChildren;
}

/** Puts a separator between its children. */
export function Separated({ by, children }: SeparatedProps) {
  return <>{toChildArray(children).map((child, at) => [at > 0 && by, child])}</>;
}

/** Table heads for columns of numbers. */
export function NumberHeads({ names }: { readonly names: readonly string[] }) {
  return (
    <>
      {names.map((name) => (
        <th class="n">{name}</th>
      ))}
    </>
  );
}

export function NumberCells({ values }: { readonly values: readonly (number | string)[] }) {
  return (
    <>
      {values.map((value) => (
        <td class="n">{value}</td>
      ))}
    </>
  );
}

/** A table cell with a bar under its text. */
export function BarCell({
  percent,
  text = `${percent} %`,
}: {
  readonly percent: number;
  readonly text?: string;
}) {
  return (
    <td class="n bar" style={`--part-of-all:${percent}%`}>
      {text}
    </td>
  );
}
