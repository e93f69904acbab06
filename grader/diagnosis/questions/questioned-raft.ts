/** A student's Raft, with all that the questions need to know about it. */
import { DURABILITY_ID } from '../../checkers/durability-id.ts';
import { type Property, safetyRulesOf } from '../../checkers/property.ts';
import { bareLine, type QuestionLab, type SheetOrder } from '../../grade/questions/sheet.ts';
import type { Judged } from '../../run/search/player.ts';
import type { Subject } from '../../run/subject.ts';
import type { RunEnded } from '../../run/verdict.ts';
import { isLoaded } from '../../sandbox/load/load.ts';
import { CutCode } from './edits/cut-code.ts';
import type { Cut } from './edits/cuts.ts';
import type { ShownEdit } from './edits/source-edit.ts';
import { followScript, need, ScriptedRun, serverNames } from './scripted-run.ts';
import { GUARANTEES } from './why/harm.ts';
import { X1, X2, X3 } from './why/hazard.ts';
import { Stage } from './why/stage.ts';

/** A run of three servers in which nothing fails. Each kind also has all that the kinds before it have. */
export type CalmRun = 'election' | 'commands' | 'snapshots';

export function simplestRunOf(lab: QuestionLab): CalmRun {
  return lab === '2A' ? 'election' : 'commands';
}

export class QuestionedRaft {
  /** `null` unless the Raft is in TypeScript and has its sources. In Go, each cut would need a build. */
  readonly code: CutCode | null;
  /** The first failure of the unchanged code in any script. It explains a sheet with too few questions. */
  failure: RunEnded | null = null;
  readonly #judged: Judged;
  readonly #givenLines: ReadonlyMap<string, ReadonlySet<string>>;
  /** The results of {@link survives}. */
  readonly #survivals = new Map<string, boolean>();
  readonly #commonCuts: ReadonlySet<Cut>;

  /** @param judged - The Raft, with the rules of the sheet's lab. */
  constructor(judged: Judged, givenLines: SheetOrder['givenLines'] = {}) {
    const { subject } = judged;
    this.#judged = { ...judged, properties: safetyRulesOf(judged.properties) };
    this.code = isLoaded(subject) && subject.bundle.sources ? new CutCode(subject) : null;
    this.#commonCuts = this.code === null ? new Set() : this.#findCommonCuts(this.code);
    this.#givenLines = new Map(
      Object.entries(givenLines).map(([file, lines]) => [file, new Set(lines)]),
    );
  }

  get subject(): Subject {
    return this.#judged.subject;
  }

  /** The student's code, with the safety rules of a lab. */
  unchanged(lab: QuestionLab): Judged {
    const hasDisk = lab === '2C' || lab === '2D';
    const properties = this.#judged.properties.filter(({ id }) => hasDisk || id !== DURABILITY_ID);
    return { ...this.#judged, subject: this.subject.forRun?.() ?? this.subject, properties };
  }

  /** The code with the cut that is in force. */
  withCuts(properties: readonly Property[]): Judged {
    return { ...this.#judged, subject: this.code?.subject ?? this.subject, properties };
  }

  /** True if the student got this line from the course. */
  isGiven(file: string, line: string): boolean {
    return this.#givenLines.get(file)?.has(bareLine(line)) === true;
  }

  /** The edit of a cut; `null` if it cannot be shown, or if the student wrote none of its lines. */
  ownEditOf(cut: Cut): ShownEdit | null {
    const edit = this.code?.editOf(cut) ?? null;
    const isOwn = edit?.diff.some(
      ({ change, text }) => change === 'removed' && !this.isGiven(edit.file, text),
    );
    return isOwn ? edit : null;
  }

  /** True if a run without faults still works with this cut. */
  survives(cut: Cut, calmRun: CalmRun): boolean {
    const key = `${cut.id} ${calmRun}`;
    const works =
      this.#survivals.get(key) ?? this.code?.without(cut, () => this.#playCalmly(calmRun)) === true;
    this.#survivals.set(key, works);
    return works;
  }

  /** True for code that even a timeout and a vote have in common, such as that which unpacks the state. It belongs to no rule. */
  runsInEveryStep(cut: Cut): boolean {
    return this.#commonCuts.has(cut);
  }

  #findCommonCuts(code: CutCode): ReadonlySet<Cut> {
    const stage = new Stage(new ScriptedRun(this.withCuts([]), serverNames(3)));
    const reachedIn = (action: () => unknown): readonly Cut[] => {
      code.takeReached();
      followScript(action);
      return code.takeReached();
    };
    const inTimeout = new Set(reachedIn(() => stage.campaign('s1', 1)));
    const inVote = reachedIn(() => stage.ask('s1', 's2'));
    return new Set(inVote.filter((cut) => inTimeout.has(cut)));
  }

  #playCalmly(calmRun: CalmRun): boolean {
    const servers = serverNames(3);
    const followers = servers.slice(1);
    const run = new ScriptedRun(this.withCuts(GUARANTEES), servers);
    const stage = new Stage(run);
    const commands = calmRun === 'election' ? [] : [X1, X2, X3];
    const isDone = followScript(() => {
      stage.elect('s1', 1, followers);
      for (const command of commands) stage.commit('s1', command, followers);
      if (calmRun === 'snapshots') for (const server of servers) stage.takeSnapshot(server);
      // The timers take over. The servers must keep their leader, and apply one more command.
      run.heal({ servers, until: calmRun === 'election' ? 'elected' : 'applied' });
      need(servers.every((server) => run.stateOf(server).currentTerm === 1));
      return true;
    });
    return isDone === true && run.player.ended === null;
  }
}
