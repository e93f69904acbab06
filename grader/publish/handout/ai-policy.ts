/**
 * The files of the students' folder for a course's policy on AI: instructions for assistants, and settings that turn
 * off generated suggestions in VS Code.
 *
 * An instructor can edit or delete them. So the kit writes each only once, and an update leaves them alone.
 */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FileMap } from '../../output/folder.ts';
import { ENGINE } from './engine.ts';
import { jsonText } from './files.ts';
import { kitText } from './kit-files.ts';

const AGENTS = 'AGENTS.md';
const SETTINGS = '.vscode/settings.json';
/** Records that the kit has written both files. If one is missing later, somebody has deleted it on purpose. */
const MARK = `${ENGINE}/ai-policy.txt`;

/** See https://code.visualstudio.com/docs/copilot/ai-powered-suggestions. The list of ordinary completions stays. */
const NO_SUGGESTIONS = {
  'editor.inlineSuggest.enabled': false,
  'github.copilot.enable': { '*': false },
  'github.copilot.nextEditSuggestions.enabled': false,
} as const;

export async function policyFiles(): Promise<FileMap> {
  return new Map([
    // Under its real name, the template would instruct the assistants of the kit's contributors.
    [AGENTS, await kitText('grader/publish/handout/assistants.md')],
    // VS Code ends a Go test after 30 s, and a lab can take longer.
    [SETTINGS, jsonText({ ...NO_SUGGESTIONS, 'go.testTimeout': '10m' })],
    [MARK, `Because this file exists, --update does not write ${AGENTS} or ${SETTINGS}.\n`],
  ]);
}

/** The files that an update must not write. */
export function keptPolicyFiles(out: string): readonly string[] {
  const has = (path: string): boolean => existsSync(join(out, path));
  return [AGENTS, SETTINGS].filter((path) => has(MARK) || has(path));
}

/**
 * Returns the notes of an update for a folder that has its own `settings.json`: the settings to add by hand. The kit
 * does not edit that file, because it can have comments. Only the first update gives these notes.
 */
export function policyNotes(out: string): readonly string[] {
  const path = join(out, SETTINGS);
  if (existsSync(join(out, MARK)) || !existsSync(path)) return [];
  const text = readFileSync(path, 'utf8');
  const rows = Object.entries(NO_SUGGESTIONS)
    .map(([name, value]) => `"${name}": ${JSON.stringify(value)}`)
    .filter((setting) => !text.includes(setting))
    .map((setting) => `  ${setting},`);
  const heading = `Kept ${path}. To turn off generated suggestions, put these settings into it:`;
  return rows.length === 0 ? [] : [heading, ...rows];
}
