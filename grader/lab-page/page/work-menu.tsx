/**
 * The menu "My work", with the commands for all of the student's files: download, load, reset, and earlier versions.
 */
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { visible } from '../../base/text/visible.ts';
import { changedPaths } from '../files/changes.ts';
import { listOf } from '../files/file-names.ts';
import type { EarlierWork } from '../files/stored-format.ts';
import { complaintOf, MenuChoice, PopoverMenu, QuestionDialog } from './dialogs.tsx';
import { download, lastDownloadText, TIME } from './work-status.tsx';
import type { BenchProps } from './workbench.ts';

export function WorkMenu({ bench }: BenchProps) {
  const { work } = bench;
  const picker = useRef<HTMLInputElement>(null);
  const isOpen = useSignal(false);
  const isAsking = useSignal(false);
  const ask = (value: boolean) => (): void => {
    isAsking.value = value;
  };
  /** Calls `change`, which replaces files and returns a message. Then runs the lab again, and shows the message. */
  const replaceWork = async (change: () => string | Promise<string>): Promise<void> => {
    try {
      const sentence = await change();
      await bench.beginWithOtherCode();
      bench.message.value = visible(sentence);
    } catch (error) {
      bench.message.value = complaintOf(error);
    }
  };
  const load = (input: HTMLInputElement): void => {
    const picked = [...(input.files ?? [])];
    // Otherwise the same file cannot be chosen twice.
    input.value = '';
    if (picked.length > 0) void replaceWork(() => work.load(picked, bench.openLab));
  };
  const reset = (): string => {
    work.reset();
    return 'You have the skeleton again.';
  };
  const restore = (version: EarlierWork): string => {
    const paths = work.restore(version, bench.lab.value);
    const time = TIME.format(version.time);
    if (paths.length === 0)
      return `Nothing changed: this lab's files are as in the version of ${time}.`;
    return `You have the version of ${time} again in ${listOf(paths)}.`;
  };
  // This reads all files of a version, which is too slow for each keystroke. So it waits until the menu is open.
  const changesBy = (version: EarlierWork): readonly string[] =>
    changedPaths(work.files.value, work.afterRestoring(version, bench.lab.value));
  return (
    <>
      <PopoverMenu label="My work" isOpen={isOpen}>
        <p>
          Your work is only in this browser, under the address <b>{location.host}</b>. A browser can
          delete it: Safari does after seven days without a visit. Download it to have a copy, and
          to hand it in.
        </p>
        <p>{lastDownloadText(bench)}</p>
        <MenuChoice onChoose={() => download(bench)}>Download as a zip</MenuChoice>
        <MenuChoice onChoose={() => picker.current?.click()}>Load a zip or files…</MenuChoice>
        <MenuChoice onChoose={ask(true)}>Reset to the skeleton…</MenuChoice>
        {work.earlier.value.length > 0 && [
          <hr key="line" />,
          <p key="title">
            Go back to an earlier version. Your present work is kept as another one.
          </p>,
        ]}
        {work.earlier.value.map((version) => (
          <MenuChoice
            key={`${version.time} ${version.reason}`}
            onChoose={() => replaceWork(() => restore(version))}
          >
            {visible(version.reason)} <small>{TIME.format(version.time)}</small>
            {isOpen.value && (
              <small>Changes {visible(changesBy(version).join(', ')) || 'no file'}</small>
            )}
          </MenuChoice>
        ))}
      </PopoverMenu>
      <input
        ref={picker}
        type="file"
        accept=".zip,.ts,.tla,.cfg"
        multiple
        hidden
        onChange={({ currentTarget }) => load(currentTarget)}
      />
      {isAsking.value && (
        <QuestionDialog
          title="Reset to the skeleton?"
          verb="Reset"
          onConfirm={() => replaceWork(reset)}
          onClose={ask(false)}
        >
          <p>
            This replaces your files for all labs. You can get them back from the earlier versions
            under “My work”.
          </p>
        </QuestionDialog>
      )}
    </>
  );
}
