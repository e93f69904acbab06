/** A row of tabs. It is one stop for the Tab key, and the arrow keys move within it. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface TabsProps<Name extends string> {
  readonly label: string;
  /** The id of the element that shows the chosen tab. */
  readonly panel: string;
  readonly names: readonly Name[];
  readonly chosen: Name;
  onChoose(name: Name): void;
  draw?(name: Name): ComponentChildren;
}

export function Tabs<Name extends string>(props: TabsProps<Name>) {
  const { label, panel, names, chosen, onChoose, draw = (name) => name } = props;
  const row = useRef<HTMLDivElement>(null);
  const at = names.indexOf(chosen);
  useLayoutEffect(() => {
    // A hidden row cannot scroll. The observer reports its size at once, and again when it appears.
    const observer = new ResizeObserver(() =>
      row.current?.children[at]?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
    );
    if (row.current !== null) observer.observe(row.current);
    return () => observer.disconnect();
  }, [at]);
  const move = (event: KeyboardEvent): void => {
    // The index of the tab that each key goes to. -1 is the last tab, so both arrows wrap around.
    const targets: Readonly<Record<string, number>> = {
      ArrowLeft: at - 1,
      ArrowRight: (at + 1) % names.length,
      Home: 0,
      End: -1,
    };
    const to = targets[event.key];
    const name = to === undefined ? undefined : names.at(to);
    if (name === undefined) return;
    event.preventDefault();
    onChoose(name);
    row.current?.querySelectorAll('button')[names.indexOf(name)]?.focus();
  };
  return (
    <div role="tablist" aria-label={label} class="tabs" ref={row} onKeyDown={move}>
      {names.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          aria-selected={name === chosen}
          aria-controls={panel}
          tabIndex={name === chosen ? 0 : -1}
          onClick={() => onChoose(name)}
        >
          {draw(name)}
        </button>
      ))}
    </div>
  );
}
