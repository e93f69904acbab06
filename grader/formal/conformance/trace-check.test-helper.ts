import { labs } from '../../../labs/index.ts';
import { play } from '../../run/play.ts';
import { describeEvent } from '../../run/report/story.ts';
import type { Subject } from '../../run/subject.ts';
import { explanation } from './explanation.ts';
import type { RecordedRun } from './run-reader.ts';
import { loadSpecification } from './spec-source.ts';
import type { TraceFindings } from './trace-check.ts';

export const spec = await loadSpecification();

export function recorded(id: string, subject: Subject): RecordedRun {
  const lab = labs.find(({ scenarios }) => scenarios.some((scenario) => scenario.id === id));
  const scenario = lab?.scenarios.find((each) => each.id === id);
  if (lab === undefined || scenario === undefined) throw new Error(`there is no scenario ${id}`);
  const { properties } = lab;
  const { recording } = play({ scenario, seed: 1, subject, properties, record: true });
  if (recording === null) throw new Error(`${id} was not recorded`);
  return recording;
}

export function formatFindings(findings: TraceFindings): string {
  return explanation(findings, describeEvent).join('\n');
}
