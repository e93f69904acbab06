/** The servers and their logs after the current step, as a table. */
import type { LogEntry } from '../../../skeleton/contract/index.ts';
import { shortened } from '../../base/text/shortened.ts';
import { operationText } from '../../service/report/call-words.ts';
import { dataText, operationsIn } from '../../service/report/json-words.ts';
import { entryText } from '../../service/report/moment-words.ts';
import { lastIndexOf } from '../../service/report/moments.ts';
import { type ServiceAtEvent, serversAt } from '../../service/report/servers.ts';
import { nameOf } from '../../trace/server-name.ts';
import { termColour } from '../drawing/terms.ts';
import type { ServiceCursor } from './service-cursor.ts';

const INDEXES_SHOWN = 4;
const LABEL_MAX = 18;

export function ServiceLogs({ cursor }: { readonly cursor: ServiceCursor }) {
  const moment = cursor.current.value;
  if (moment === undefined) return null;
  const { event, parts, node } = moment;
  // A step includes the log changes that it causes (`parts`). They are events of their own, and can come later.
  const count = Math.max(event.n, ...parts.map(({ n }) => n));
  const servers = serversAt(cursor.selection.value.film.moments, count);
  const longest = Math.max(0, ...servers.map(({ log }) => lastIndexOf(log)));
  // The table shows the end of the logs. If the step applies an earlier entry, it shows the indexes around that one.
  const applied = 'input' in event && 'index' in event.input ? event.input.index : longest;
  const last = Math.min(longest, Math.max(applied + 1, INDEXES_SHOWN));
  const length = Math.min(last, INDEXES_SHOWN);
  const indexes = Array.from({ length }, (_, at) => last - length + 1 + at);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it can be scrolled by keys
    <section class="servers" aria-label="Servers" tabIndex={0}>
      <table>
        <caption>The servers after this step</caption>
        <thead>
          <tr>
            {['server', 'role', 'term', 'applied'].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
            {indexes.map((index) => (
              <th key={index} scope="col" class="index">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => {
            const { id, log, state } = server;
            const role = state === null ? 'down' : log.role;
            return (
              <tr key={id} class={id === node ? 'current' : ''}>
                <th scope="row">{nameOf(id)}</th>
                <td class={role}>{role}</td>
                <td style={{ background: termColour(log.currentTerm) }}>{log.currentTerm}</td>
                <td>{state?.lastApplied ?? '–'}</td>
                {indexes.map((index) => (
                  <LogCell key={index} server={server} index={index} />
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      {length > 0 && (
        <p class="legend">
          <span class="committed">committed</span> The small number is the entry’s term.
        </p>
      )}
    </section>
  );
}

function LogCell({
  server: { log },
  index,
}: {
  readonly server: ServiceAtEvent;
  readonly index: number;
}) {
  if (index <= log.snapshotIndex) return <td class="entry snapshot">snapshot</td>;
  const entry = log.entries[index - log.snapshotIndex - 1];
  if (entry === undefined) return <td class="entry none" />;
  return (
    <td class={index <= log.commitIndex ? 'entry committed' : 'entry'} title={entryText(entry)}>
      <span style={{ background: termColour(entry.term) }}>
        {labelOf(entry)}
        <sub>{entry.term}</sub>
      </span>
    </td>
  );
}

/** The operation in an entry, or else the start of its command. */
function labelOf(entry: LogEntry): string {
  const { payload } = entry;
  if (payload.kind !== 'command') return entryText(entry);
  const [first, ...others] = operationsIn(payload.command);
  if (first === undefined) return dataText(payload.command, LABEL_MAX);
  return shortened(operationText(first), LABEL_MAX) + (others.length ? ` +${others.length}` : '');
}
