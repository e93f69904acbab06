/** The diagram beside the introduction of a chapter. Most are those of the handouts. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { renderToString } from 'preact-render-to-string';
import { ROOT } from '../../../sandbox/root.ts';
import { withLargePictures } from '../html/guide-html.ts';

const HANDOUTS = 'docs/images';
const OWN = 'grader/publish/site/diagrams';

/** The SVG file and its caption, by the chapter's file. The other chapters begin with code. */
const DIAGRAMS: Readonly<Record<string, readonly [source: string, caption: string]>> = {
  'raft.ts': [`${HANDOUTS}/2B.svg`, 'One leader copies its log to the other servers.'],
  'log.ts': [`${HANDOUTS}/2B.svg`, 'Each entry has an index, a term and a command.'],
  'term.ts': [`${HANDOUTS}/2A.svg`, 'A higher term turns every server into a follower.'],
  'election.ts': [`${HANDOUTS}/2A.svg`, 'A candidate needs the votes of a majority.'],
  'replication.ts': [`${HANDOUTS}/2B.svg`, 's1 must send s2 one entry, and repair the log of s3.'],
  'commit.ts': [`${HANDOUTS}/2B.svg`, 's1 leads term 3, and a majority has entry 4 of that term.'],
  'restart.ts': [`${HANDOUTS}/2C.svg`, 'A vote must survive a crash.'],
  'snapshot.ts': [`${HANDOUTS}/2D.svg`, 'A snapshot replaces the first entries of the log.'],
  'configuration.ts': [`${HANDOUTS}/2E.svg`, 'The configuration decides what a majority is.'],
  'membership.ts': [`${HANDOUTS}/2E.svg`, 'An old and a new majority must share a server.'],
  'extensions/index.ts': [`${HANDOUTS}/2F.svg`, 'The layers of chapters 10, 11 and 12.'],
  'extensions/pre-vote.ts': [`${HANDOUTS}/2F.svg`, 'Left: s3 asks first, and s2 says no.'],
  'extensions/check-quorum.ts': [`${HANDOUTS}/2F.svg`, 'Middle: s1 hears nobody, and steps down.'],
  'extensions/transfer.ts': [`${HANDOUTS}/2F.svg`, 'Right: s1 tells s2 to start an election.'],
  'extensions/learners.ts': [
    `${OWN}/replacement.svg`,
    's4 joins as a learner, and s3 leaves as one.',
  ],
  'extensions/joint.ts': [`${OWN}/replacement.svg`, 'Four configurations replace s3 with s4.'],
  'disk/writes.ts': [`${HANDOUTS}/2H.svg`, 'A leader can send an entry while it writes it.'],
  'flow/flow-control.ts': [`${OWN}/chunks.svg`, 'Short messages keep a follower from timing out.'],
  'flow/pipelining.ts': [`${OWN}/pipelining.svg`, 's1 gets three commands before s3 responds.'],
  'flow/chunks.ts': [`${OWN}/chunks.svg`, 'Each chunk resets the election timer of s3.'],
  'flow/catch-up.ts': [
    `${OWN}/catch-up.svg`,
    'The log of s1 when s3 has installed the first snapshot.',
  ],
  'kv.ts': [`${HANDOUTS}/3A.svg`, 'An operation takes effect once, although a reply is lost.'],
  'service/client.ts': [
    `${HANDOUTS}/3A.svg`,
    'A client repeats its request until it gets a reply.',
  ],
  'service/sessions.ts': [
    `${HANDOUTS}/3A.svg`,
    'A retry gets the reply that the session has saved.',
  ],
  'service/reads.ts': [
    `${HANDOUTS}/3D.svg`,
    'A leader confirms its term before it answers a read.',
  ],
  'service/batches.ts': [
    `${HANDOUTS}/3B.svg`,
    'The index of an entry does not say who gets the reply.',
  ],
};

function sitePath(source: string): string {
  return `assets/diagrams/${basename(source)}`;
}

function readSvg(source: string): string {
  return readFileSync(join(ROOT, source), 'utf8');
}

/** Returns the SVG files, by their paths in the site. */
export function diagramFiles(): ReadonlyMap<string, string> {
  return new Map(Object.values(DIAGRAMS).map(([source]) => [sitePath(source), readSvg(source)]));
}

/** Shows the diagram of the chapter in `file`, if it has one. */
export function Diagram({ file, toRoot }: { readonly file: string; readonly toRoot: string }) {
  const diagram = DIAGRAMS[file];
  if (diagram === undefined) return null;
  const [source, caption] = diagram;
  // The size reserves the room, so that the text does not move when the picture arrives.
  const [, width = '', height = '', title = ''] =
    /width="(\d+)" height="(\d+)".*?<title>(.*?)<\/title>/s.exec(readSvg(source)) ?? [];
  const picture = renderToString(
    <p>
      <img src={`${toRoot}${sitePath(source)}`} alt={title} width={width} height={height} />
    </p>,
  );
  return (
    <figure class="diagram">
      <div dangerouslySetInnerHTML={{ __html: withLargePictures(picture) }} />
      <figcaption>{caption}</figcaption>
    </figure>
  );
}
