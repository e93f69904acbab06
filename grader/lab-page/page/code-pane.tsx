/**
 * The pane with the editor, its tabs and its status line, and the commands that add and remove files. `bench` is the
 * state of the whole page (`workbench.ts`).
 */
import { useSignal } from '@preact/signals';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { visible } from '../../base/text/visible.ts';
import { counted } from '../../base/text/words.ts';
import { fileOf, isServiceLab } from '../../run/lab.ts';
import { isTla } from '../files/file-names.ts';
import type { TypesClient } from '../types/types-client.ts';
import { CodeEditor } from './code-editor.ts';
import { MenuChoice, PopoverMenu, QuestionDialog } from './dialogs.tsx';
import { Tabs } from './tabs.tsx';
import { WorkStatus } from './work-status.tsx';
import type { BenchProps } from './workbench.ts';

export function CodePane({ bench, types }: BenchProps & { readonly types: TypesClient }) {
  const editor = useMemo(() => new CodeEditor(bench, types), [bench, types]);
  const panel = useRef<HTMLDivElement>(null);
  const [path, files, wanted] = [bench.path.value, bench.files.value, bench.wanted.value];
  // The files that the handout's current step names. Their tabs come first, and are bold.
  const ofStep = bench.stepPaths.value.filter((name) => Object.hasOwn(files, name));
  useLayoutEffect(() => panel.current?.append(editor.view.dom), [editor]);
  useLayoutEffect(() => editor.show(path), [editor, path, files]);
  useLayoutEffect(() => {
    if (wanted.line !== null) editor.goTo(wanted.line);
    if (wanted.takesFocus) editor.view.focus();
  }, [editor, wanted]);
  // A narrow screen shows one pane at a time. A hidden editor cannot scroll, so it scrolls when it appears.
  const isShown = bench.pane.value === 'code';
  useLayoutEffect(() => {
    if (isShown && wanted.line !== null) editor.showCursor();
  }, [editor, isShown]);
  // Choosing a tab leaves the focus in the row of tabs, where the arrow keys work.
  const takesFocus = false;
  return (
    <section class="code" aria-label="Code">
      <div class="file-bar">
        <Tabs
          label="Files"
          panel="editor"
          names={[...new Set([...ofStep, ...Object.keys(files)])]}
          chosen={path}
          onChoose={(name) => bench.open({ path: name, line: null }, takesFocus)}
          draw={(name) =>
            ofStep.includes(name) ? (
              <b title="This step needs this file.">{visible(name)}</b>
            ) : (
              visible(name)
            )
          }
        />
        {isTla(path) ? <ResetButton bench={bench} /> : <FileMenu bench={bench} />}
      </div>
      {bench.isReadOnly(path) && (
        <p class="read-only">
          This file is part of the contract. You can read it, but not change it.
        </p>
      )}
      <div id="editor" role="tabpanel" aria-label="Editor" ref={panel} />
      <div class="status-line">
        <WorkStatus bench={bench} />
        {isTla(path) ? (
          <SyntaxStatus editor={editor} />
        ) : (
          <TypeStatus bench={bench} editor={editor} types={types} />
        )}
      </div>
    </section>
  );
}

const TYPES_TEXTS = {
  loading: 'Loading types…',
  ready: 'No type errors',
  unavailable: 'Types cannot be loaded',
} as const;

interface TypeStatusProps extends BenchProps {
  readonly editor: CodeEditor;
  readonly types: TypesClient;
}

/** Shows the number of type errors in the open file, or else in the first file that has some. A click goes there. */
function TypeStatus({ bench, editor, types }: TypeStatusProps) {
  const [status, errors] = [types.status.value, editor.errors.value];
  const otherFile = Object.entries(types.counts.value).find(
    ([path]) => path !== bench.path.value && path in bench.files.value,
  );
  // `path` is `null` if the count is that of the open file.
  const showsOtherFile = errors === 0 && otherFile !== undefined;
  const [path, count] = showsOtherFile ? otherFile : [null, errors];
  const show = (): void =>
    path === null ? editor.showNextError() : bench.open({ path, line: null });
  return (
    <p class="type-status" data-types={status}>
      {count === 0 ? (
        TYPES_TEXTS[status]
      ) : (
        <button type="button" class="failed" onClick={show}>
          {counted(count, 'type error')}
          {path !== null && ` in ${visible(path)}`}
        </button>
      )}
    </p>
  );
}

/** Shows the number of syntax errors in an open TLA+ file. */
function SyntaxStatus({ editor }: Pick<TypeStatusProps, 'editor'>) {
  const count = editor.errors.value;
  if (count === 0) return null;
  return (
    <p class="type-status">
      <button type="button" class="failed" onClick={() => editor.showNextError()}>
        {counted(count, 'error')}
      </button>
    </p>
  );
}

/** Gives a TLA+ file its original text again. It replaces the file menu, as a lab in TLA+ has a fixed set of files. */
function ResetButton({ bench }: BenchProps) {
  const isAsking = useSignal(false);
  const ask = (value: boolean) => (): void => {
    isAsking.value = value;
  };
  const path = bench.path.value;
  return (
    <>
      <button type="button" class="reset" onClick={ask(true)}>
        Reset…
      </button>
      {isAsking.value && (
        <QuestionDialog
          title={`Reset ${path}?`}
          verb="Reset"
          onConfirm={() => bench.work.remove(path)}
          onClose={ask(false)}
        >
          <p>You can get your text back from the earlier versions under “My work”.</p>
        </QuestionDialog>
      )}
    </>
  );
}

function FileMenu({ bench }: BenchProps) {
  const asked = useSignal<'add' | 'remove' | null>(null);
  const ask = (question: typeof asked.value) => (): void => {
    asked.value = question;
  };
  const path = bench.path.value;
  const add = (fields: FormData): void => {
    const before = bench.files.value;
    bench.work.add(String(fields.get('path')).trim(), bench.lab.value);
    const added = Object.keys(bench.files.value).find((name) => !Object.hasOwn(before, name));
    if (added !== undefined) bench.open({ path: added, line: null });
  };
  return (
    <>
      <PopoverMenu label="Files">
        <MenuChoice onChoose={ask('add')}>New file…</MenuChoice>
        {path !== fileOf(bench.lab.value) && !bench.isReadOnly(path) && (
          <MenuChoice onChoose={ask('remove')}>Remove {visible(path)}…</MenuChoice>
        )}
        <hr />
        {Object.keys(bench.files.value).map((name) => (
          <MenuChoice key={name} onChoose={() => bench.open({ path: name, line: null })}>
            <code>{visible(name)}</code> {bench.isReadOnly(name) && <small>read-only</small>}
          </MenuChoice>
        ))}
      </PopoverMenu>
      {asked.value === 'add' && (
        <QuestionDialog title="New file" verb="Add" onConfirm={add} onClose={ask(null)}>
          <label>
            Name
            <input
              name="path"
              placeholder={isServiceLab(bench.lab.value) ? 'service/reads.ts' : 'roles.ts'}
              required
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
            />
          </label>
        </QuestionDialog>
      )}
      {asked.value === 'remove' && (
        <QuestionDialog
          title={`Remove ${visible(path)}?`}
          verb="Remove"
          onConfirm={() => bench.work.remove(path)}
          onClose={ask(null)}
        >
          <p>You can get it back from the earlier versions under “My work”.</p>
        </QuestionDialog>
      )}
    </>
  );
}
