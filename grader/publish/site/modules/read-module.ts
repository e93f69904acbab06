/** Reads a module of the specification, and names its page. */
import { basename } from 'node:path';
import { kitText } from '../../handout/kit-files.ts';
import type { TlaModule } from './names.ts';

/** The model that has a page. */
export const MODEL = 'MCElection';

/** The paths of all other modules end in `-tla`, because guides have paths such as `service` and `proof`. */
const PATHS: Readonly<Record<string, string>> = {
  Raft: 'raft',
  RaftProperties: 'raftproperties',
  [MODEL]: 'mcelection-cfg',
};

/** @param source - The file in `spec/`, without `.tla`. */
export async function readModule(source: string): Promise<TlaModule> {
  const name = basename(source);
  const file = `spec/${source}.tla`;
  const path = `specification/${PATHS[name] ?? `${name.toLowerCase()}-tla`}`;
  return { name, file, path, text: await kitText(file) };
}
