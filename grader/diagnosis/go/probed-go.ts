/** A module that the kit has built from Go. Its probes tell which lines ran, see `go/probes.ts`. */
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

export interface ProbedCall {
  readonly reply: string;
  /** The lines, by the first start of their blocks. */
  readonly ran: readonly GoLine[];
  readonly passes: GoPasses;
  /** The stack of each effect, from the inside out. */
  readonly stacks: readonly (readonly GoLine[])[];
}

export interface GoSubject extends Subject {
  readonly probed: ProbedGo;
}

/** The first calls stand for a long run, because repeating all would delay the report. */
const COVERED_MAX = 100;

/** The module of a Raft or a service. */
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

  /** For a listing. A panic ends a block early, so its call is repeated with the stack. */
  tracer(): CodeTracer<S> {
    const { code } = this;
    let passes: GoPasses = new Map();
    let hasFailed = false;
    const subject = this.#module.watched((slots) => {
      passes = passesOf(code, takeRecord(slots, 'blocks'));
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
    const [call, slots] = [this.#module.lastCall(), this.#module.slotsOf(1)];
    if (call === null) return null;
    try {
      if (call.before !== null) slots.ask(0, call.before);
      takeRecord(slots, 'effects');
      const reply = slots.ask(0, call);
      const record = takeRecord(slots, 'blocks');
      const { blocks, effects } = record;
      const stacks = effects.map((places) => places.flatMap((place) => code.at(place) ?? []));
      const panic = (reply.startsWith('{"error"') && stacks.pop()) || [];
      const ran = blocks.flatMap((block) => upTo(panic, code.blocks[block]?.lines ?? []));
      return { reply, ran, passes: passesOf(code, record, panic), stacks };
    } catch (error) {
      if (error instanceof Abort) return null;
      throw error;
    }
  }

  /** Repeats the calls before the last one, since the start of its server. Returns the lines that each ran. */
  repeatEarlier(max = Infinity): readonly (readonly GoLine[])[] {
    const [last, slots] = [this.#module.lastCall()?.before, this.#module.slotsOf(1)];
    takeRecord(slots, 'blocks');
    return (last ? callsUpTo(last).slice(0, max) : []).map((call) => {
      slots.ask(0, call);
      const { blocks } = takeRecord(slots, 'blocks');
      return blocks.flatMap((block) => this.code.blocks[block]?.lines ?? []);
    });
  }

  /** @param calls - Those of the last call's node. The last one ran the lines `ran`. */
  covered(calls: readonly Omit<CoveredCall, 'hasRun'>[], ran: readonly GoLine[]): CoveredCall[] {
    const all = [...this.repeatEarlier(COVERED_MAX), ran];
    const start = calls.findLastIndex(({ handler }) => handler === calls[0]?.handler);
    return [...calls.slice(start, start + all.length - 1), ...calls.slice(-1)].map((call, at) => ({
      ...call,
      hasRun: ({ file, line }) =>
        (all[at] ?? []).some((one) => one.file === file && one.line === line),
    }));
  }

  /** Adds the lines to the cause of a step that differs. */
  withLines<A extends { cause(): string }>(apart: A): A {
    const cause = (): string => {
      const text = apart.cause();
      const find = text === GLOBAL ? globalUses : mapLoops;
      return [text, ...find(this.code, this.repeatLast()?.ran ?? [])].join(' ');
    };
    return { ...apart, cause };
  }
}

export class ProbedGo extends ProbedModule<Subject> {
  readonly #module: ModuleSubject;

  constructor(module: ModuleSubject, source: GoSource) {
    super(module, source);
    this.#module = module;
  }

  /** The module, with Go's words and lines in its verdicts. */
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

function passesOf(code: GoCode, record: BlockRecord, panic: readonly GoLine[] = []): GoPasses {
  const passes = record.blocks.flatMap((block) => {
    const [lines, count] = [code.blocks[block]?.lines ?? [], record.counts[block] ?? 0];
    const reached = upTo(panic, lines);
    return lines.map((line) => [line, reached.includes(line) ? count : count - 1] as const);
  });
  return new Map(passes.filter(([, count]) => count > 0));
}

/** A panic ends a block early. */
function upTo(stack: readonly GoLine[], lines: readonly GoLine[]): readonly GoLine[] {
  const last = lines.findIndex(({ file, line }) =>
    stack.some((one) => one.file === file && one.line === line),
  );
  return last < 0 ? lines : lines.slice(0, last + 1);
}

type BlockRecord = { blocks: number[]; counts: number[]; effects: string[][] };

/** @param next - The content of the next record: only blocks, or also the places of effects. */
function takeRecord(slots: Slots, next: 'blocks' | 'effects'): BlockRecord {
  const reply = slots.ask(NO_SLOT, { line: `["${next}"]`, drawn: [], before: null });
  const { blocks, counts, effects } = parseReply(reply);
  return {
    blocks: Array.isArray(blocks) ? blocks : [],
    counts: Array.isArray(counts) ? counts : [],
    effects: Array.isArray(effects) ? effects.filter(Array.isArray) : [],
  };
}

/** `effects[2].message.to is null` becomes `effects[2].Message.To is ""`. */
function inOwnWords(problem: string): string {
  return problem
    .replace(
      /\.payload\.kind is "";.*/,
      ' is a LogEntry without a Payload.Kind, such as the zero value',
    )
    .replace(/(?<=: )\S+/, (path) => path.replace(/(?<=\.)\w+/g, goName))
    .replace(' is null; it must be a server name', ' is ""; it must be a server name')
    .replace(/(?<=\.From is )null/, '""');
}
