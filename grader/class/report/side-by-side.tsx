/** The page that shows two submissions side by side, with their shared code marked. */
import { renderPage } from './page.tsx';
import {
  type ComparedCode,
  isWithoutLines,
  locate,
  type MarkedText,
  passagesOf,
  type Side,
  shownTexts,
  sideOf,
} from './shared-parts.ts';

export function sideBySide(one: ComparedCode, other: ComparedCode, percent: number): string {
  const [left, right] = [sideOf(one, other, 'left'), sideOf(other, one, 'right')];
  return renderPage(
    `${one.name} and ${other.name}`,
    <>
      <nav>
        <a href="../report.html#similar">class report</a>
      </nav>
      <p>
        {percent} % of the code is shared. {aboutMarks([one, other])}
      </p>
      <div class="sides">
        <Submission side={left} other={right} />
        <Submission side={right} other={left} />
      </div>
    </>,
  );
}

function aboutMarks(codes: readonly ComparedCode[]): string {
  const unmarked = codes.filter(isWithoutLines).map(({ name }) => name);
  return unmarked.length === 0
    ? 'It is marked. Each marked part begins with a link to the matching code in the other submission.'
    : `It is not marked, because there are no line numbers for ${new Intl.ListFormat('en').format(unmarked)}. If an older kit graded that class, grade it again. Otherwise the files are written in a way that hides their code from the comparison.`;
}

interface SideProps {
  readonly side: Side;
  readonly other: Side;
}

function Submission({ side, other }: SideProps) {
  const shown = shownTexts(side);
  const hidden = side.texts.filter((text) => !shown.includes(text)).map(({ path }) => path);
  return (
    <section tabindex={0} aria-label={side.name}>
      <h2>{side.name}</h2>
      {shown.map((text) => (
        <MarkedFile text={text} side={side} other={other} />
      ))}
      {hidden.length > 0 && <p>Not shown (no shared code, or too long): {hidden.join(', ')}</p>}
    </section>
  );
}

function MarkedFile({ text, side, other }: SideProps & { readonly text: MarkedText }) {
  const passages = passagesOf(text).map(({ code, part }) => {
    if (part === null) return code;
    const { id, place } = locate(part.same, other);
    return (
      <mark id={`${side.at}-${part.from}`}>
        <a href={`#${id}`}>{place}</a>
        {`\n${code}`}
      </mark>
    );
  });
  return (
    <>
      <h3>{text.path}</h3>
      <pre>{passages}</pre>
    </>
  );
}
