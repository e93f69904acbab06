/** The name of a submission's folder in the results. It is the submission's id, unless Windows refuses that. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Windows takes these names for devices, also before a dot, and it drops dots and spaces at the end of a name. */
const REFUSED = /^(con|prn|aux|nul|(com|lpt)[\d¹²³]|conin\$|conout\$) *(\.|$)|[. ]$/i;

/** Returns a name that every system accepts. A hash keeps `Bo Li Jr.` apart from `Bo Li Jr`. */
export function folderNameOf(id: string): string {
  if (!REFUSED.test(id)) return id;
  const hash = createHash('sha256').update(id).digest('hex').slice(0, 8);
  return `${id.replace(/[. ]+$/, '').replaceAll('.', '-')}-${hash}`;
}

/** Returns the id of the submission in a folder. */
export async function idInFolder(parent: string, name: string): Promise<string> {
  const endsWithHash = /-[\da-f]{8}$/.test(name);
  if (!endsWithHash) return name;
  // A damaged record is ignored here. It is reported later, when the submission is read.
  const id: unknown = await readFile(join(parent, name, 'submission.json'), 'utf8')
    .then((text) => JSON.parse(text).submission)
    .catch(() => null);
  return typeof id === 'string' && folderNameOf(id) === name ? id : name;
}
