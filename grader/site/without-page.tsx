/** The page with the weakenings: each rule of the specification, and what goes wrong without it. */
import { capitalized } from '../report/words.ts';
import type { Weakening } from '../tla/tlc/models.ts';
import { changedWords } from './changed-words.tsx';
import { Tla } from './chapters/code.tsx';
import type { RecordedCounterexample } from './counterexample.ts';
import type { MadePage } from './page.ts';
import { RunLink } from './run-link.tsx';

/** A weakening of the specification, and the run in which it fails. */
export interface WeakeningCard {
  readonly weakening: Weakening;
  /** `null` if no finite run can show the violation. */
  readonly told: RecordedCounterexample | null;
  /** The address of the run. */
  readonly run: string | null;
  readonly rules: readonly { readonly rule: string; readonly replacement: string }[];
}

export function withoutPage(cards: readonly WeakeningCard[]): MadePage {
  return {
    path: 'specification/without',
    title: 'Without this rule',
    text: cards.map(({ weakening: { name, story } }) => `${name}: ${story}`).join('\n'),
    render: ({ toRoot }) => (
      <>
        <h1>Without this rule</h1>
        <p class="lead">
          Each rule of Raft is there for a reason. Below, one rule at a time is broken on purpose.
          The model checker then finds the shortest run in which something goes wrong.
        </p>
        {cards.map((card) => (
          <Card key={card.weakening.name} card={card} toRoot={toRoot} />
        ))}
      </>
    ),
  };
}

function Card({ card, toRoot }: { readonly card: WeakeningCard; readonly toRoot: string }) {
  const { weakening, told, run, rules } = card;
  const { name, story, source, violates } = weakening;
  return (
    <section class="card" aria-labelledby={name}>
      <h2 id={name}>{inWords(name)}</h2>
      <p>
        {story} <small>{source}</small>
      </p>
      {rules.map(({ rule, replacement }) => (
        <RulePair key={rule} rule={rule} replacement={replacement} />
      ))}
      {told === null || run === null ? (
        <p>
          Then <code>{violates}</code> fails: something never happens. No finite run can show that.
        </p>
      ) : (
        <>
          <RunLink
            address={`${toRoot}${run}`}
            title={`${inWords(name)}: the shortest run`}
            steps={told.steps.filter((line) => line.startsWith('#')).length}
          />
          <details>
            <summary>In words</summary>
            <pre>{told.steps.join('\n')}</pre>
          </details>
        </>
      )}
    </section>
  );
}

/** A rule beside its replacement, which gets the name of the rule, so that only the mistake differs. */
export function RulePair({ rule, replacement }: WeakeningCard['rules'][number]) {
  const [name = ''] = /^\w+/.exec(rule) ?? [];
  const [right, wrong] = changedWords(rule, renamed(replacement, name));
  return (
    <div class="pair">
      <figure class="removes">
        <figcaption>The rule</figcaption>
        <Tla>{right}</Tla>
      </figure>
      <figure class="adds">
        <figcaption>Without it</figcaption>
        <Tla>{wrong}</Tla>
      </figure>
    </div>
  );
}

/** Renames a definition. If its body begins on the first line, the other lines move with it. */
function renamed(definition: string, name: string): string {
  const [old = ''] = /^\w+/.exec(definition) ?? [];
  const text = `${name}${definition.slice(old.length)}`;
  if (/^.*==\s*\n/.test(text)) return text;
  return text.replaceAll(
    /\n( +)/g,
    (_, { length }: string) => `\n${' '.repeat(Math.max(1, length + name.length - old.length))}`,
  );
}

/** `ForgetsItsVote` becomes `Forgets its vote`. */
function inWords(name: string): string {
  const words = name.replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ');
  return capitalized(words.toLowerCase());
}
