/** The home page. */
import { SITE_NAME } from './frame.tsx';
import type { SiteAudience } from './guides.ts';
import type { MadePage } from './page.ts';

/** A card on the home page that links one kind of user to a starting page. */
interface Door {
  readonly title: string;
  readonly text: string;
  readonly to: string;
}

const LABS: Door = {
  title: 'Build it',
  text: 'Six labs, from an empty skeleton to a cluster that survives crashes and partitions.',
  to: 'labs/student-guide',
};
const STORIES: Door = {
  title: 'Watch it',
  text: 'The figures of the paper as runs: elections, lost leaders, and logs that disagree.',
  to: 'stories/leader-election',
};
const DOORS: Readonly<Record<SiteAudience, readonly Door[]>> = {
  everybody: [
    {
      title: 'Understand it',
      text: 'Each rule of Raft, and the shortest run that goes wrong without it.',
      to: 'reference/raft',
    },
    LABS,
    {
      title: 'Teach it',
      text: 'Hand out the labs, grade a class, and fill the gradebook.',
      to: 'teaching/instructor-guide',
    },
  ],
  students: [
    LABS,
    STORIES,
    {
      title: 'Look it up',
      text: 'The terms used in the paper and the labs, in one place.',
      to: 'labs/glossary',
    },
  ],
};

const SENTENCE =
  'Raft keeps a replicated log alive while servers crash. See why each rule is there.';

export function homeFor(audience: SiteAudience): MadePage {
  const isForStudents = audience === 'students';
  return {
    path: 'index',
    title: SITE_NAME,
    text: SENTENCE,
    isWide: true,
    render: () => (
      <div class="home">
        <h1>{SITE_NAME}</h1>
        <p class="lead">{SENTENCE}</p>
        <iframe
          class="viewer"
          title={isForStudents ? 'A leader election' : 'A running cluster'}
          src={isForStudents ? 'play.html#leader-election' : 'play.html'}
        />
        <p class="hint">
          {isForStudents ? (
            'Play or pause the story, or press Next for the next scene.'
          ) : (
            <>
              This cluster runs in your browser. Crash its leader, and see what happens. New to
              Raft? <a href={`${STORIES.to}.html`}>Begin with a story.</a>
            </>
          )}
        </p>
        <ul class="doors">
          {DOORS[audience].map(({ title, text, to }) => (
            <li key={to}>
              <a href={`${to}.html`}>
                <b>{title}</b>
                <span>{text}</span>
              </a>
            </li>
          ))}
        </ul>
        <h2>On your own machine</h2>
        <pre>
          {isForStudents
            ? 'npm ci\nnpx raft-lab lab 2A --watch'
            : 'npm ci && npm run demo\nnpx raft-lab lab 2A --watch'}
        </pre>
      </div>
    ),
  };
}
