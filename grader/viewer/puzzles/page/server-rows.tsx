/** A row for each server, with a log that shows only the term of each entry, as the figures of the paper do. */
import type { ComponentChildren } from 'preact';
import { termColour } from '../../drawing/terms.ts';
import { committedLog, configurationIn, type PuzzlePosition } from '../model/position.ts';
import { countCommonEntries, type PuzzleServer, type TermLog, termAt } from '../model/rules.ts';
import { serverName } from '../words.ts';

interface ServerRowsProps {
  readonly position: PuzzlePosition;
  /** `logs` leaves out the states and the commits, about which a question says nothing. */
  readonly shows: 'logs' | 'all';
  readonly drawControls?: (server: PuzzleServer) => ComponentChildren;
}

const COLUMNS_MIN = 3;

export function ServerRows({ position, shows, drawControls }: ServerRowsProps) {
  const columnCount = Math.max(COLUMNS_MIN, ...position.servers.map(({ log }) => log.length));
  const indexes = Array.from({ length: columnCount }, (_, place) => place + 1);
  const committed = shows === 'all' ? committedLog(position) : null;
  return (
    <div class="server-rows" data-shows={shows} style={{ '--columns': `${columnCount}` }}>
      <div class="server-row is-head" aria-hidden="true">
        <span class="server-state">index</span>
        <span class="server-log">
          {indexes.map((index) => (
            <span key={index}>{index}</span>
          ))}
        </span>
      </div>
      {position.servers.map((server) => (
        <fieldset key={server.id} class="server-row" aria-label={serverName(server.id)}>
          <b
            class="server-name"
            data-role={server.role}
            style={{ '--term': termColour(shows === 'all' ? server.currentTerm : 0) }}
          >
            {serverName(server.id)}
          </b>
          {shows === 'all' && <ServerSummary position={position} server={server} />}
          <span class="server-log" role="img" aria-label={describeLog(server.log, committed)}>
            {indexes.map((index) => (
              <LogBox
                key={index}
                position={position}
                log={server.log}
                index={index}
                committed={committed}
              />
            ))}
          </span>
          {drawControls && <div class="puzzle-buttons">{drawControls(server)}</div>}
        </fieldset>
      ))}
    </div>
  );
}

function ServerSummary({
  position,
  server,
}: {
  readonly position: PuzzlePosition;
  readonly server: PuzzleServer;
}) {
  const { id, role, currentTerm, votedFor, votesGranted } = server;
  const ownVote = votedFor === null ? 'has not voted' : `voted for ${serverName(votedFor)}`;
  const receivedVotes = `votes: ${votesGranted.map(serverName).join(', ')}`;
  const { size } = configurationIn(position, server);
  const canGrow = position.configurations[0]?.size !== position.servers.length;
  return (
    <span class="server-state">
      <b>{role}</b>, term {currentTerm}
      <small>{role === 'candidate' ? receivedVotes : ownVote}</small>
      {canGrow && <small>{id < size ? `cluster: s1 to s${size}` : 'not a member'}</small>}
    </span>
  );
}

interface LogBoxProps {
  readonly position: PuzzlePosition;
  readonly log: TermLog;
  readonly index: number;
  readonly committed: TermLog | null;
}

function LogBox({ position, log, index, committed }: LogBoxProps) {
  const term = termAt(log, index);
  if (term === undefined) return <span />;
  const isCommitted = committed !== null && index <= countCommonEntries(log, committed);
  const isChange = position.configurations.some((one) => one.index === index && one.term === term);
  return (
    <span
      class={isChange ? 'puzzle-entry is-change' : 'puzzle-entry'}
      data-status={isCommitted ? 'committed' : undefined}
      style={{ '--term': termColour(term) }}
    >
      {term}
    </span>
  );
}

function describeLog(log: TermLog, committed: TermLog | null): string {
  if (log.length === 0) return 'empty log';
  const status = committed ? `; ${countCommonEntries(log, committed)} committed` : '';
  return `log with the terms ${log.join(', ')}${status}`;
}
