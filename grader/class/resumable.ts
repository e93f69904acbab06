/** Decides whether `--resume` may add grades to a results folder. All its grades must come from one kit, with the same settings. */
import { ClassError } from './class-error.ts';
import { differences, type Manifest } from './manifest.ts';

interface BegunGrading {
  readonly path: string;
  readonly manifest: Manifest;
}

/** @throws ClassError if the grading with this manifest is another one than the one that was begun. */
export function checkResumable(begun: BegunGrading, manifest: Manifest): void {
  if (begun.manifest.kit !== manifest.kit) throw begunByOtherVersion(begun);
  const changes = differences(begun.manifest, manifest);
  if (changes.length === 0) return;
  throw new ClassError(
    `${begun.path} was graded with different settings: ${changes.join('; ')}. Use the same settings, or name another folder`,
  );
}

function begunByOtherVersion({ path, manifest }: BegunGrading): ClassError {
  const regrade = `npx raft-lab class regrade ${path} <submissions> --only latest --whole-class --out <folder>`;
  const otherWay =
    manifest.shard === null
      ? `keep its grades and grade the rest with \`${regrade}\``
      : 'grade all shards again in new folders';
  return new ClassError(
    `${path} was graded with version ${manifest.kit} of the kit. Resume it with that version, or ${otherWay}`,
  );
}
