/** The pages of recorded runs. They share the script of the viewer, so each page has only its data. */
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { packed } from '../pages/viewer-files.ts';
import type { Flight } from '../viewer/recorder/flight.ts';
import { viewerPage } from './viewer-page.ts';

/**
 * Writes the page of a recorded run. A link to it with the class `run` opens the page in a dialog.
 *
 * @param out - The folder of the site.
 * @param name - The name of the page, such as `without/ForgetsItsVote`.
 * @returns The URL, relative to the site's root.
 */
export async function writeRecording(out: string, name: string, flight: Flight): Promise<string> {
  const address = `runs/${name}.html`;
  const file = join(out, address);
  await mkdir(dirname(file), { recursive: true });
  const toRoot = '../'.repeat(address.split('/').length - 1);
  const data = packed(flight);
  await writeFile(file, viewerPage({ title: flight.title, script: 'recorder', toRoot, data }));
  return address;
}
