/** A code listing. Each line that a mutant changes can be expanded to show what goes wrong. */
import type { ComponentChildren } from 'preact';

interface CodeProps {
  /** HTML, one string per line. */
  readonly lines: readonly string[];
  /** The expandable notes, by index in `lines`. */
  readonly notes: ReadonlyMap<number, MarginNote>;
}

export interface MarginNote {
  /** The label on the expandable line, such as `without this`. */
  readonly label: string;
  readonly content: ComponentChildren;
}

export function Code({ lines, notes }: CodeProps) {
  return (
    <div class="code">
      {lines.map((line, at) => {
        const note = notes.get(at);
        const text = line === '' ? '\n' : line;
        const code = <code dangerouslySetInnerHTML={{ __html: text }} />;
        if (note === undefined) {
          return <div key={at}>{code}</div>;
        }
        return (
          <details key={at}>
            <summary>
              {code}
              <span>{note.label}</span>
            </summary>
            {note.content}
          </details>
        );
      })}
    </div>
  );
}

/** TLA+, which never wraps: its indentation has a meaning. On a narrow screen, it scrolls. */
export function Tla({ children }: { readonly children: ComponentChildren }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it can be scrolled by keys
    <pre class="tla" tabIndex={0}>
      {children}
    </pre>
  );
}

/** The lines of a code block that TypeDoc has highlighted. */
export function highlightedLines(html: string): readonly string[] {
  const [, code = ''] = /<code[^>]*>([\s\S]*)<\/code>/.exec(html) ?? [];
  // A line ends with `<br>`, `<br/>` or a newline. Drop the last such end, which would give an empty line.
  return code.replace(/(?:<br\/?>|\n)$/, '').split(/<br\/?>|\n/);
}
