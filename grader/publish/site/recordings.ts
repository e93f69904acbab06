/** The pages of recorded runs. They share the script of the viewer, so each page has only its data. */
import { join } from 'node:path';
import { writeWhole } from '../../base/whole-file.ts';
import { viewerPage } from './viewer-page.ts';

export interface PackedRecording {
  readonly title: string;
  /** The result of `packed`. */
  readonly data: string;
}

/**
 * Writes the page of a recorded run. A link to it with the class `run` opens the page in a dialog.
 *
 * @param out - The folder of the site.
 * @param name - The name of the page, such as `without/ForgetsItsVote`.
 * @returns The URL, relative to the site's root.
 */
export function writeRecording(
  out: string,
  name: string,
  { title, data }: PackedRecording,
): string {
  const address = `runs/${name}.html`;
  const toRoot = '../'.repeat(address.split('/').length - 1);
  writeWhole(join(out, address), viewerPage({ title, script: 'recorder', toRoot, data }));
  return address;
}
