/** The words above the playground: a broken rule, or else the state of the cluster and something to try. */
import type { ComponentChildren } from 'preact';
import { isExtended } from '../../trace/administrator.ts';
import { leaderOf } from '../drawing/picture.ts';
import { Cited } from '../paper.tsx';
import { type ClusterAtEvent, clusterAt } from '../ring/cluster-at.ts';
import { situationText } from '../ring/texts.ts';
import { realServersOf } from './clusters.ts';
import { pastEventOf } from './play-actions.ts';
import type { PlaygroundState } from './playground-state.ts';

export function PlayHeading({
  title,
  playground,
  faultyCode,
}: {
  /** `null` if the page has a heading of its own. */
  readonly title: string | null;
  readonly playground: PlaygroundState;
  /** Stands below the words of a failure. */
  readonly faultyCode?: ComponentChildren;
}) {
  const problem = playground.problem.value;
  const failure = playground.failure.value;
  const labHint = missingLab(playground);
  if (problem !== null) {
    const [first, ...details] = problem.split('\n');
    return (
      <>
        <h1>✗ {first}</h1>
        {details.length > 0 && <pre>{details.join('\n')}</pre>}
      </>
    );
  }
  if (failure?.verdict === 'not written yet') return <h1>Not written yet: {failure.text}</h1>;
  if (failure !== null) {
    return (
      <>
        <h1>✗ {failure.text}</h1>
        {labHint !== null && (
          <p class="seen">
            <b>{labHint}</b> Until then, this failure need not be a bug.
          </p>
        )}
        {failure.rule !== null && (
          <p class="seen">
            Rule: {failure.rule.sentence}{' '}
            <small>
              <Cited text={failure.rule.paper} />
            </small>
          </p>
        )}
        {faultyCode}
      </>
    );
  }
  const { current, selection } = playground.runView;
  const n = current.value?.event.n;
  const cluster = n === undefined ? null : clusterAt(selection.value.picture, n);
  return (
    <>
      {title !== null && <h1>{title}</h1>}
      <p class="play-status">
        <span role="status">
          {cluster === null ? 'The servers are starting.' : situationText(cluster)}
        </span>{' '}
        <b>{labHint ?? (cluster !== null && suggestion(playground, cluster))}</b>
      </p>
    </>
  );
}

/**
 * Returns a sentence if the user has tried something from a lab that their code has not begun, such as a restart before
 * lab 2C. Other labs need no such check: their unwritten handlers fail with a message that names the lab.
 */
function missingLab({ schedule, reached }: PlaygroundState): string | null {
  const { steps, initial } = schedule.value;
  if (!reached.value.includes('crashes') && steps.some(({ does }) => does === 'restart'))
    return 'A restart needs lab 2C.';
  const hasNew = realServersOf(schedule.value).some((server) => !initial.includes(server));
  return hasNew && !reached.value.includes('membership') ? 'A new server needs lab 2E.' : null;
}

/** Suggests the next thing that a newcomer can try. Empty while there is no leader, or the user looks at the past. */
function suggestion(playground: PlaygroundState, { servers }: ClusterAtEvent): string {
  if (pastEventOf(playground) !== null) return '';
  const { steps } = playground.schedule.value;
  const leader = leaderOf(servers);
  if (steps.length === 0 && !playground.isRunning.value) return 'Let time run, or click a server.';
  if (leader === null) return '';
  const down = servers.find(({ state, isPuppet }) => state === null && !isPuppet);
  const canRestart = playground.reached.value.includes('crashes');
  if (canRestart && down !== undefined) {
    const sinceCrash = steps.slice(steps.findLastIndex(({ does }) => does === 'crash'));
    const hasSent = sinceCrash.some(({ does }) => does === 'clientRequest');
    return hasSent ? `Now restart ${down.server}.` : `Send a command, then restart ${down.server}.`;
  }
  if (isExtended(playground.schedule.value) && !steps.some(({ does }) => does === 'say'))
    return 'Click a follower and make it the leader.';
  if (canRestart && !steps.some(({ does }) => does === 'crash'))
    return `Click ${leader.server} and crash it.`;
  if (!steps.some(({ does }) => does === 'partition')) return `Now partition ${leader.server}.`;
  return 'Click a server or a message.';
}
