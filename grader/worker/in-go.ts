/** Gives the reports of a worker the names of Go. Traces, and the handler of a stored result, keep the contract's names. */
import { goHandler, inLanguage, withGoNames } from '../run/in-language.ts';
import type { Subject } from '../run/subject.ts';
import { inTheRaft } from '../service/log/raft-layer.ts';
import type { ServiceSubject } from '../service/subject.ts';
import type { JobHandler } from './job-handler.ts';

interface JobSubjects {
  readonly raft: Subject | undefined;
  readonly service?: ServiceSubject;
}

export function inOwnLanguage({ raft, service }: JobSubjects, doJob: JobHandler): JobHandler {
  return (job, watch) => {
    const report = doJob(job, watch);
    const { text, rule, handler, verdict, as070 } = report.result;
    const isOfService = service !== undefined && !text.startsWith(inTheRaft(''));
    const code = isOfService ? service : raft;
    // Only code that the kit has built from Go has probes.
    if (!(code && 'probed' in code && code.probed)) return report;
    const spell = (line: string): string => withGoNames(line, isOfService);
    // A quote can span several lines.
    const spellAll = (lines: readonly string[]): string[] =>
      lines.length === 0 ? [] : spell(lines.join('\n')).split('\n');
    const prose = (line: string): string => inLanguage(line, 'go', isOfService);
    const result = {
      ...report.result,
      text: spell(text),
      ...(as070 !== undefined && { as070: { ...as070, text: spell(as070.text) } }),
      rule: rule && { ...rule, sentence: prose(rule.sentence), paper: prose(rule.paper) },
    };
    switch (report.kind) {
      case 'described':
        return {
          ...report,
          result: { ...result, handler: handler && goHandler(handler) },
          // The steps of a run that passed are the submission's own output.
          steps: verdict === 'passed' ? report.steps : spellAll(report.steps),
          keySteps: spellAll(report.keySteps),
          explanation: report.explanation.map(spell),
        };
      case 'searched':
        return { ...report, result, steps: spellAll(report.steps) };
      case 'replayed':
        return { ...report, lines: spellAll(report.lines) };
      case 'explained':
        return { ...report, result, forbidden: report.forbidden.map(spell) };
      default:
        return { ...report, result };
    }
  };
}
