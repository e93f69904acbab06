/**
 * Finds out which lines of a submission in Go ran, by repeating its calls.
 *
 * The kit builds Go into a WebAssembly module, with a probe in each block of statements (`grade/go/probes.ts`). The
 * module keeps a record of the blocks that ran, and on request also of the call stack of each effect. `Slots` is an
 * instance of the module. It keeps the state of each server in a numbered slot, and `ask` sends it one call.
 */
import { goName } from '../../run/in-language.ts';
import type { Subject } from '../../run/subject.ts';
import type { GoSource } from '../../sandbox/compiled-code.ts';
import { Abort } from '../../sandbox/wasm/abort.ts';
import {
  GLOBAL,
  type ModuleSubject,
  type WatchedModule,
} from '../../sandbox/wasm/module-subject.ts';
import { parseReply } from '../../sandbox/wasm/reply.ts';
import { callsUpTo, NO_SLOT, type Slots } from '../../sandbox/wasm/slots.ts';
import type { CoveredCall } from '../every-event.ts';
import type { CodeTracer } from '../tracer.ts';
import { GoCode, type GoLine, type GoPasses } from './go-code.ts';
import { globalUses, mapLoops } from './traps.ts';

/** The record of the probes for one call of a handler. */
export interface ProbedCall {
  /** The module's answer, as JSON. */
  readonly reply: string;
  /** The lines that ran, in the order in which their blocks first began. */
  readonly ran: readonly GoLine[];
  readonly passes: GoPasses;
  /** The stack of each effect, from the inside out. */
  readonly stacks: readonly (readonly GoLine[])[];
}

export interface GoSubject extends Subject {
  readonly probed: ProbedGo;
}

/** `covered` repeats only this many calls from a server's start, because to repeat all would delay the report. */
const COVERED_MAX = 100;

/** A repetition has an instance of its own, with this seed for its random bytes. Its only server is in this slot. */
const REPEAT_SEED = 1;
const REPEAT_SLOT = 0;

/** The module of a Raft or a service. `S` is the type of subject with which a run plays it. */
export class ProbedModule<S> {
  readonly #module: WatchedModule<S>;
  readonly #source: GoSource;
  #code: GoCode | undefined;

  constructor(module: WatchedModule<S>, source: GoSource) {
    this.#module = module;
    this.#source = source;
  }

  get code(): GoCode {
    this.#code ??= new GoCode(this.#source);
    return this.#code;
  }

  /** Returns a subject that adds the number of each block that runs to a set. */
  covering(ran: Set<number>): S {
    return this.#module.watched((slots) => {
      for (const block of takeRecord(slots, 'blocks').blocks) ran.add(block);
    });
  }

  /**
   * Returns a tracer for the listing. A panic ends a block early, so a failed call is repeated to get its stack, which
   * shows how far the block ran.
   */
  tracer(): CodeTracer<S> {
    const { code } = this;
    // These two describe the latest call. `functions` reads them after it.
    let passes: GoPasses = new Map();
    let hasFailed = false;
    const subject = this.#module.watched((slots) => {
      passes = countPasses(code, takeRecord(slots, 'blocks'));
    });
    return {
      subject,
      sources: this.#source.texts,
      watching(call) {
        hasFailed = call.step === null;
        return call;
      },
      functions: () => {
        const lines = hasFailed ? this.repeatLast()?.passes : passes;
        return lines ? code.functionsWith(lines) : null;
      },
    };
  }

  /** Repeats the last call of any server in a new instance. Returns `null` if the instance does not survive it. */
  repeatLast(): ProbedCall | null {
    const { code } = this;
    const call = this.#module.lastCall();
    const slots = this.#module.slotsOf(REPEAT_SEED);
    if (call === null) return null;
    try {
      // Bring the server into its state before the call, and drop the record of that.
      if (call.before !== null) slots.ask(REPEAT_SLOT, call.before);
      takeRecord(slots, 'effects');
      const reply = slots.ask(REPEAT_SLOT, call);
      const record = takeRecord(slots, 'blocks');
      const { blocks, effects } = record;
      const stacks = effects.map((places) => places.flatMap((place) => code.at(place) ?? []));
      // After a panic, the last stack is that of the panic, and belongs to no effect.
      const hasPanicked = reply.startsWith('{"error"');
      const panic = hasPanicked ? (stacks.pop() ?? []) : [];
      const ran = blocks.flatMap((block) =>
        linesBeforePanic(panic, code.blocks[block]?.lines ?? []),
      );
      return { reply, ran, passes: countPasses(code, record, panic), stacks };
    } catch (error) {
      if (error instanceof Abort) return null;
      throw error;
    }
  }

  /** Repeats the calls before the last one, since the start of its server. Returns the lines that each ran. */
  repeatEarlier(max = Infinity): readonly (readonly GoLine[])[] {
    const previous = this.#module.lastCall()?.before;
    const slots = this.#module.slotsOf(REPEAT_SEED);
    // Begin with an empty record.
    takeRecord(slots, 'blocks');
    const earlier = previous ? callsUpTo(previous).slice(0, max) : [];
    return earlier.map((call) => {
      slots.ask(REPEAT_SLOT, call);
      const { blocks } = takeRecord(slots, 'blocks');
      return blocks.flatMap((block) => this.code.blocks[block]?.lines ?? []);
    });
  }

  /**
   * Lets the first calls since a node's start, and its last call, tell which lines they ran. See `every-event.ts`.
   *
   * @param calls - All calls of the node that made the last call.
   * @param ran - The lines that the last call ran.
   */
  covered(calls: readonly Omit<CoveredCall, 'hasRun'>[], ran: readonly GoLine[]): CoveredCall[] {
    const all = [...this.repeatEarlier(COVERED_MAX), ran];
    // The first call is a start, so this finds the node's latest start.
    const start = calls.findLastIndex(({ handler }) => handler === calls[0]?.handler);
    const repeated = calls.slice(start, start + all.length - 1);
    return [...repeated, ...calls.slice(-1)].map((call, at) => ({
      ...call,
      hasRun: ({ file, line }) =>
        (all[at] ?? []).some((one) => one.file === file && one.line === line),
    }));
  }

  /**
   * Extends the explanation of a step that differs when it is repeated. `apart.cause()` blames a global variable or a
   * loop over a map, and this adds the lines that have one.
   */
  withLines<A extends { cause(): string }>(apart: A): A {
    const cause = (): string => {
      const text = apart.cause();
      const find = text === GLOBAL ? globalUses : mapLoops;
      return [text, ...find(this.code, this.repeatLast()?.ran ?? [])].join(' ');
    };
    return { ...apart, cause };
  }
}

/** The module of a Raft. */
export class ProbedGo extends ProbedModule<Subject> {
  readonly #module: ModuleSubject;

  constructor(module: ModuleSubject, source: GoSource) {
    super(module, source);
    this.#module = module;
  }

  /** Returns the subject for a run. Its verdicts use the names of Go's contract, and name lines of Go. */
  subject(plain: Subject = this.#module): GoSubject {
    return {
      probed: this,
      explain: plain.explain,
      boot: (server, name) => ({ ...plain.boot(server, name), inOwnWords }),
      forRun: () => this.subject(plain.forRun?.()),
      apart: () => this.withLines(this.#module.apart()),
    };
  }
}

/** Counts how often each line ran. The lines of a block that come after a panic ran once less than the block. */
function countPasses(code: GoCode, record: BlockRecord, panic: readonly GoLine[] = []): GoPasses {
  const passes = record.blocks.flatMap((block) => {
    const [lines, count] = [code.blocks[block]?.lines ?? [], record.counts[block] ?? 0];
    const reached = linesBeforePanic(panic, lines);
    return lines.map((line) => [line, reached.includes(line) ? count : count - 1] as const);
  });
  return new Map(passes.filter(([, count]) => count > 0));
}

/** Cuts the lines of a block after the one that is on the stack of a panic. Without such a line, it returns all. */
function linesBeforePanic(stack: readonly GoLine[], lines: readonly GoLine[]): readonly GoLine[] {
  const last = lines.findIndex(({ file, line }) =>
    stack.some((one) => one.file === file && one.line === line),
  );
  return last < 0 ? lines : lines.slice(0, last + 1);
}

/** The numbers of the blocks that ran, the count of each block by its number, and the stack of each effect. */
type BlockRecord = { blocks: number[]; counts: number[]; effects: string[][] };

/**
 * Fetches the module's record, and starts a new one.
 *
 * @param next - The content of the new record: only blocks, or also the stacks of effects.
 */
function takeRecord(slots: Slots, next: 'blocks' | 'effects'): BlockRecord {
  const reply = slots.ask(NO_SLOT, { line: `["${next}"]`, drawn: [], before: null });
  const { blocks, counts, effects } = parseReply(reply);
  return {
    blocks: Array.isArray(blocks) ? blocks : [],
    counts: Array.isArray(counts) ? counts : [],
    effects: Array.isArray(effects) ? effects.filter(Array.isArray) : [],
  };
}

/**
 * Rewords the simulator's complaint about an invalid result in the terms of Go. For example, `effects[2].message.to is
 * null` becomes `effects[2].Message.To is ""`.
 */
function inOwnWords(problem: string): string {
  const withEntry = problem.replace(
    /\.payload\.kind is "";.*/,
    ' is a LogEntry without a Payload.Kind, such as the zero value',
  );
  // The path is the word after the first colon. Each name after a dot in it is a field.
  const withGoPath = withEntry.replace(/(?<=: )\S+/, (path) => path.replace(/(?<=\.)\w+/g, goName));
  // In Go, a missing server is the empty string.
  return withGoPath
    .replace(' is null; it must be a server name', ' is ""; it must be a server name')
    .replace(/(?<=\.From is )null/, '""');
}
