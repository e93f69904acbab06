/** Draws the parts of a question or its key, for the tutor's page and the lab page. All text stays text. */
import {
  type DrawnLog,
  indexesOf,
  piecesOf,
  type SheetLine,
  type SheetPart,
  type StoryStep,
} from '../../grade/questions/sheet.ts';
import { termColour } from '../drawing/terms.ts';

const SIGNS = { kept: ' ', removed: '−', added: '+' } as const;
const LINE_ELEMENTS = { kept: 'span', removed: 'del', added: 'ins' } as const;

export function SheetParts({ parts }: { readonly parts: readonly SheetPart[] }) {
  return (
    <div class="sheet-parts">
      {parts.map((part, at) => (
        <Part key={at} part={part} />
      ))}
    </div>
  );
}

function Part({ part }: { readonly part: SheetPart }) {
  switch (part.kind) {
    case 'text':
    case 'point':
      return (
        <p class={`sheet-${part.kind}`}>
          <Sentences text={part.text} />
        </p>
      );
    case 'fields':
      return (
        <p class="sheet-fields">
          <Sentences text={part.title} />{' '}
          {part.fields.map((field) => (
            <code key={field}>{field}</code>
          ))}
        </p>
      );
    case 'code':
      return <Code place={part.place} lines={part.lines} />;
    case 'logs':
      return <Logs logs={part.logs} />;
    case 'story':
      return <Story steps={part.steps} />;
  }
}

export function Sentences({ text }: { readonly text: string }) {
  return (
    <>
      {piecesOf(text).map((piece, at) =>
        piece.isCode ? <code key={at}>{piece.text}</code> : piece.text,
      )}
    </>
  );
}

function Code({ place, lines }: { readonly place: string; readonly lines: readonly SheetLine[] }) {
  return (
    <figure class="sheet-code">
      <figcaption>{place}</figcaption>
      {lines.map(({ number, text, change }, at) => {
        const Line = LINE_ELEMENTS[change];
        return (
          <Line key={at}>
            <small>{`${number} ${SIGNS[change]}`}</small>
            <code>{text}</code>
          </Line>
        );
      })}
    </figure>
  );
}

/** A row of boxes for each log, as in the handouts. */
function Logs({ logs }: { readonly logs: readonly DrawnLog[] }) {
  const indexes = indexesOf(logs);
  return (
    <table class="sheet-logs">
      <thead>
        <tr>
          <th scope="row">index</th>
          {indexes.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {logs.map((log, at) => (
          <LogRow key={at} log={log} indexes={indexes} />
        ))}
      </tbody>
    </table>
  );
}

function LogRow({ log, indexes }: { readonly log: DrawnLog; readonly indexes: readonly number[] }) {
  const { label, snapshot, entries } = log;
  const afterSnapshot = indexes.filter((index) => snapshot === null || index > snapshot.index);
  return (
    <tr>
      <th scope="row">{label}</th>
      {snapshot !== null && (
        <td class="snapshot" colSpan={indexes.length - afterSnapshot.length}>
          snapshot to {snapshot.index}, term {snapshot.term}
        </td>
      )}
      {afterSnapshot.map((index) => {
        const entry = entries.find((one) => one.index === index);
        if (entry === undefined) return <td key={index} />;
        return (
          <td key={index} class="entry" style={{ background: termColour(entry.term) }}>
            term {entry.term}
            {entry.command !== '' && <code>{entry.command}</code>}
          </td>
        );
      })}
    </tr>
  );
}

function Story({ steps }: { readonly steps: readonly StoryStep[] }) {
  return (
    <ol class="sheet-story">
      {steps.map(({ text, contrast }, at) => (
        <li key={at} class={contrast && 'spoiled'}>
          <Sentences text={text} />
          {contrast !== undefined && (
            <>
              <p>
                <b>Changed code:</b> <Sentences text={contrast.changed} />
              </p>
              <p>
                <b>Unchanged code:</b> <Sentences text={contrast.original} />
              </p>
            </>
          )}
        </li>
      ))}
    </ol>
  );
}
