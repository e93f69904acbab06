/**
 * The panel of lab 2T: the Rafts on which students run their own scenarios. The scenarios should expose the wrong
 * ones and must not reject the right ones.
 *
 * A panel is plain data. `grader/mutants/panel.ts` makes it from the reference. Students get it as one file of
 * minified code, without the source of the reference.
 */
import type { Bundle } from '../sandbox/bundle.ts';
import { type FileContent, readJson } from '../trace/saved-json.ts';

export interface PanelRaft {
  readonly id: string;
  readonly kind: 'right' | 'wrong';
  /** Its bug, or how a right Raft differs from the reference. */
  readonly story: string;
  readonly bundle: Bundle;
}

/** All Rafts, the right ones first. */
export interface Panel {
  readonly version: 1;
  readonly rafts: readonly PanelRaft[];
}

export function panelText(panel: Panel): string {
  return `${JSON.stringify(panel)}\n`;
}

/** Reads a panel file; `null` if it is not a panel of this version. */
export function readPanel(content: FileContent): Panel | null {
  try {
    const panel = readJson(content);
    return isPanel(panel) ? panel : null;
  } catch {
    return null;
  }
}

function isPanel(value: unknown): value is Panel {
  if (typeof value !== 'object' || value === null) return false;
  const { version, rafts } = value as Partial<Panel>;
  return version === 1 && Array.isArray(rafts) && rafts.length > 0;
}
