/**
 * The parts of a class report that a teacher shows in class: the hardest scenarios, and common mistakes. They name
 * nobody.
 */

import { counted } from '../../base/text/words.ts';
import type { LabGrade } from '../../run/points.ts';
import { BarCell, type ClassProps, Separated } from './elements.tsx';
import { type FailureGroup, type FailureReason, failureGroups } from './failure-groups.ts';
import { hasPassedAll, labsOf, playedOf } from './report-data.ts';
import { hardestScenarios } from './statistics.ts';

interface LessonProps extends ClassProps {
  /** False if submissions still wait for their grades, or belong to another shard. */
  readonly isWhole: boolean;
}

const HARDEST_SHOWN = 10;

export function Hardest({ all, isWhole }: LessonProps) {
  const played = playedOf(all);
  const scenarios = hardestScenarios(played);
  const shown = scenarios.slice(0, HARDEST_SHOWN);
  const tied = scenarios
    .slice(HARDEST_SHOWN)
    .filter(({ passes }) => passes === shown.at(-1)?.passes);
  const rows = shown.map(({ id, name, title, percent }) => (
    <tr>
      <th scope="row">
        <a href={`#${id}`}>
          {id} {name}
        </a>
      </th>
      <BarCell percent={percent} />
      <td>{title}</td>
    </tr>
  ));
  return (
    <>
      <h2 id="hardest">The hardest scenarios</h2>
      <p>{describeBasis({ all, isWhole }, rows.length > 0)}</p>
      {rows.length > 0 && (
        <table>
          <thead>
            <tr>
              <th>scenario</th>
              <th class="n">passed by</th>
              <th>what happens</th>
            </tr>
          </thead>
          <tbody>{rows}</tbody>
        </table>
      )}
      {tied.length > 0 && (
        <p>
          As hard as the last one:{' '}
          <Separated by=", ">
            {tied.map(({ id }) => (
              <a href={`#${id}`}>{id}</a>
            ))}
          </Separated>
          .
        </p>
      )}
    </>
  );
}

/** Says which submissions the hardest scenarios are about and, if no scenario is hard, why. */
function describeBasis({ all, isWhole }: LessonProps, hasHardScenarios: boolean): string {
  const played = playedOf(all);
  if (played.length === 0) return 'No graded submission has code that runs.';
  const leftOut = all.length - played.length;
  const isEverybody = leftOut === 0 && isWhole;
  const who = isEverybody
    ? 'Everybody'
    : `${counted(played.length, 'submission')} with running code`;
  const havePassed = played.every(({ results }) => hasPassedAll(results.labs));
  const result = havePassed
    ? 'passed all scenarios'
    : 'earned the points of all scenarios that count';
  const sentences = [
    hasHardScenarios
      ? `Among ${counted(played.length, 'submission')} with running code.`
      : `${who} ${result}.`,
    leftOut > 0 && `Left out: ${counted(leftOut, 'submission')} without running code.`,
    !isWhole && 'These results cover only a part of the class.',
  ];
  return sentences.filter(Boolean).join(' ');
}

/** The sentence for a class in which no run shows a mistake. */
function describeNoMistakes({ all, isWhole }: LessonProps): string {
  if (all.length === 0) return 'No submission is graded.';
  if (!all.every(({ results }) => hasPassedAll(results.labs))) {
    return 'No run shows a mistake, but some scenarios were not run or are not written yet.';
  }
  return isWhole
    ? 'Nobody failed a scenario.'
    : 'No graded submission failed a scenario, but these results cover only a part of the class.';
}

export function Mistakes({ all, isWhole }: LessonProps) {
  const groups = failureGroups(all);
  const labs = labsOf(all)
    .map((lab) => ({ lab, groups: groups.filter((group) => group.lab === lab.id) }))
    .filter((one) => one.groups.length > 0);
  return (
    <>
      <h2 id="mistakes">Mistakes</h2>
      <p>
        {labs.length === 0
          ? describeNoMistakes({ all, isWhole })
          : 'This part names nobody, so you can show it in class. Mistakes made by the same students are grouped, because they often have one cause.'}
      </p>
      {labs.map((one) => (
        <LabMistakes {...one} />
      ))}
    </>
  );
}

interface MistakesProps {
  readonly lab: LabGrade;
  readonly groups: readonly FailureGroup[];
}

function LabMistakes({ lab, groups }: MistakesProps) {
  const single = groups.filter(({ members }) => members.size === 1);
  return (
    <>
      <h3>
        Lab {lab.id} {lab.title}
      </h3>
      <GroupList lab={lab} groups={groups.filter(({ members }) => members.size > 1)} />
      {single.length > 0 && (
        <details>
          <summary>Only one submission each: {single.length}</summary>
          <GroupList lab={lab} groups={single} />
        </details>
      )}
    </>
  );
}

function GroupList({ lab, groups }: MistakesProps) {
  return (
    <ul class="plain">
      {groups.map(({ members, reasons }) => (
        <li>
          <b>{counted(members.size, 'student')}</b>
          <div>
            <Separated by={<br />}>
              {reasons.map((reason) => (
                <Reason lab={lab} reason={reason} />
              ))}
            </Separated>
          </div>
        </li>
      ))}
    </ul>
  );
}

const SCENARIOS_SHOWN = 6;

function Reason({ lab, reason }: { readonly lab: LabGrade; readonly reason: FailureReason }) {
  const { name, handlers, scenarios } = reason;
  const shown = [...scenarios].slice(0, SCENARIOS_SHOWN);
  const rest = scenarios.size - shown.length;
  return (
    <>
      <strong>{name}</strong>
      {handlers.size > 0 && ' in '}
      <Separated by=", ">
        {[...handlers].map((handler) => (
          <code>{handler}</code>
        ))}
      </Separated>
      {expectation(reason, lab)}{' '}
      <span class="quiet">
        <Separated by=" ">
          {shown.map((id) => (
            <a href={`#${id}`}>{id}</a>
          ))}
        </Separated>
        {rest > 0 && ` and ${rest} more`}
      </span>
    </>
  );
}

/** Returns the broken rule. If there is none and only one scenario failed, its title says what was expected. */
function expectation({ sentence, scenarios }: FailureReason, lab: LabGrade): string {
  if (sentence !== '') return `: ${sentence}`;
  const failed = lab.scenarios.find(({ id }) => scenarios.has(id));
  return failed === undefined || scenarios.size > 1 ? '' : `. Expected: ${failed.title}.`;
}
