/** Clusters, steps and moves that several chapters use. */
import type { ServerId } from '../../../skeleton/contract/index.ts';
import { beats, crashes, proposes, timesOut } from '../stories/story.ts';
import type { Narrator } from './narrator.ts';
import type { ChapterStage } from './stage.ts';

export const THREE = ['s1', 's2', 's3'];
export const FIVE = [...THREE, 's4', 's5'];

/** Elects s1, which then commits some commands. */
export function begin(stage: ChapterStage, ...commands: readonly string[]): void {
  stage.take(timesOut('s1')).settle();
  for (const command of commands) submit(stage, command);
}

/** Sends a command to the leader. Its next heartbeat tells the followers if the entry is committed. */
export function submit(stage: ChapterStage, command: string): void {
  const { leader } = stage;
  stage.take(proposes(leader, command)).settle().take(beats(leader)).settle();
}

/** Lets time pass until a server other than `former` leads. */
export function electSuccessor(stage: ChapterStage, former: ServerId | null): void {
  stage.waitUntil(() => stage.withRole('leader').some((server) => server !== former)).settle();
}

/** The reader crashes one of some servers. */
export function crashByClick(
  stage: ChapterStage,
  tell: Narrator,
  among: readonly ServerId[],
): ServerId {
  const victim = tell.click(among, (server) => `Crash ${server}`);
  stage.take(crashes(victim));
  return victim;
}

/** The reader makes the client send a command. */
export function commandByClick(tell: Narrator, command: string): string {
  tell.click(['client'], () => `Send ${command}`);
  return command;
}

export function yesIf(isTrue: boolean): string {
  return isTrue ? 'Yes' : 'No';
}
