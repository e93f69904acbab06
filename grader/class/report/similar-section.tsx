/** The part of a class report about submissions with similar code. */
import { counted } from '../../base/text/words.ts';
import type { StoredSubmission } from '../directory.ts';
import type { SimilarGroup, SimilarPair } from '../similar/similar.ts';
import { type ClassProps, Separated, SubmissionLink } from './elements.tsx';
import { nameWithClass, type ReportedCode, type SimilarCode } from './similar-code.ts';

export function SimilarSection({
  ofReference,
  ofEarlier,
  groups,
  pairs,
  compared,
  notCompared,
  withoutCode,
}: SimilarCode) {
  return (
    <>
      <h2 id="similar">Similar code</h2>
      <p>
        {pairs.length === 0
          ? describeNoPairs(compared)
          : 'The percentage shows how much code is shared. Names, comments, layout and the code of the skeleton do not count. Each pair links to the two submissions side by side. Read both before you draw a conclusion.'}
      </p>
      <ul class="plain">
        {ofReference.length > 0 && <CopiesOfReference all={ofReference} />}
        {ofEarlier.map((pair) => (
          <li>
            <b>Similar to an earlier class</b> <PairLink pair={pair} pairs={pairs} />
          </li>
        ))}
        {groups.map((group) => (
          <Group group={group} pairs={pairs} />
        ))}
      </ul>
      {notCompared.length > 0 && (
        <p>
          Not compared, because there is too little code that can be read:{' '}
          <CodeLinks all={notCompared} />.
        </p>
      )}
      {withoutCode > 0 && (
        <p>
          The results have no code of {counted(withoutCode, 'submission')}. Such submissions are
          compared only with each other. To compare them with the rest, grade them again.
        </p>
      )}
    </>
  );
}

function describeNoPairs(compared: number): string {
  return compared < 2
    ? 'Fewer than two submissions have enough code to compare them with each other.'
    : `No two students have similar code in the ${compared} submissions that were compared.`;
}

function CopiesOfReference({ all }: ClassProps) {
  return (
    <li>
      <b>Similar to the reference</b>{' '}
      <Separated by=", ">
        {all.map((one) => (
          <>
            <CodeLink to={one} /> {one.fromReference} %
          </>
        ))}
      </Separated>
    </li>
  );
}

interface SimilarGroupProps extends Pick<SimilarCode, 'pairs'> {
  readonly group: SimilarGroup<StoredSubmission>;
}

function Group({ group: { members, pairs: listed, rest }, pairs }: SimilarGroupProps) {
  return (
    <li>
      <b>{counted(members.length, 'submission')}</b> <CodeLinks all={members} />
      <br />
      <Separated by="; ">
        {listed.map((pair) => (
          <PairLink pair={pair} pairs={pairs} />
        ))}
        {rest > 0 && `${rest} more`}
      </Separated>
    </li>
  );
}

interface PairLinkProps extends Pick<SimilarCode, 'pairs'> {
  readonly pair: SimilarPair<ReportedCode>;
}

function PairLink({ pair, pairs }: PairLinkProps) {
  const names = `${nameWithClass(pair.one)} and ${nameWithClass(pair.other)}`;
  return (
    <>
      <a href={`similar/${pairs.indexOf(pair) + 1}.html`}>{names}</a> {pair.percent} %
    </>
  );
}

function CodeLinks({ all }: ClassProps) {
  return (
    <Separated by=", ">
      {all.map((one) => (
        <CodeLink to={one} />
      ))}
    </Separated>
  );
}

function CodeLink({ to }: { readonly to: StoredSubmission }) {
  return <SubmissionLink to={to} file={to.coversAllFiles ? '' : 'code/'} />;
}
