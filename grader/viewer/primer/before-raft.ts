/** The first chapters of "Raft in ten minutes": the problem that Raft solves. */
import { APPENDS } from '../stories/spotlight.ts';
import { proposes } from '../stories/story.ts';
import { copier } from './copier.ts';
import { begin, commandByClick, crashByClick, FIVE, submit, THREE, yesIf } from './moves.ts';
import type { PrimerChapter } from './narrator.ts';

export const theGoal: PrimerChapter = {
  title: 'The goal',
  servers: FIVE,
  preview: ['logs'],
  play(stage, tell) {
    begin(stage, 'x = 3', 'x + 1');
    tell.say(
      'These five computers keep the same list, their *log*, even if some of them fail, and in ten minutes you will know how.',
      () => submit(stage, 'x * 2'),
    );
  },
};

export const oneServer: PrimerChapter = {
  title: 'One server',
  servers: ['s1'],
  code: copier,
  play(stage, tell) {
    tell.say('We start with one *server*: a computer that keeps data, here a single number x.');
    tell.say('A *client* is a program that uses the server, such as an app on your phone.');
    tell.say('Click the client to send a *command*, which tells the server how to change x.');
    stage.take(proposes('s1', commandByClick(tell, 'x = 3')));
    tell.say(`The server has carried out your command, so it now has ${stage.valueOn('s1')}.`);
    tell.say('Click the server to make it *crash*: it stops without warning, as in a power cut.');
    crashByClick(stage, tell, ['s1']);
    tell.say('The only server is down, so nobody can read or change x any more.');
  },
};

export const copies: PrimerChapter = {
  title: 'Copies',
  servers: THREE,
  code: copier,
  play(stage, tell) {
    tell.say('So let us keep a copy of x on three servers, which together are a *cluster*.');
    tell.say(
      'Our first idea is simple: a server carries out a command at once, and passes it on to the others.',
    );
    tell.say('Click the client to try it.');
    stage.take(proposes('s1', commandByClick(tell, 'x = 3'))).settle();
    tell.say('s1 has passed the command on to each of the others in a *message*.');
    tell.about(APPENDS);
    tell.say('Now click any server to crash it.');
    const victim = crashByClick(stage, tell, THREE);
    const values = stage.running.map((server) => `${server} has ${stage.valueOn(server)}`);
    tell.say(`${victim} is down, but your data is still there: ${values.join(', and ')}.`);
  },
};

/** Two commands that give different results in different orders. */
const RACE = [proposes('s1', 'x + 1'), proposes('s3', 'x * 2')];

export const disagreement: PrimerChapter = {
  title: 'Disagreement',
  servers: THREE,
  code: copier,
  play(stage, tell) {
    stage.take(proposes('s1', 'x = 3')).settle();
    tell.say('Messages travel over a *network*, which can delay them or lose them.');
    tell.about(APPENDS);
    tell.say('Two commands arrive at the same moment: s1 adds 1 to x, and s3 doubles x.', () =>
      stage.take(...RACE),
    );
    tell.ask(
      'When all messages have arrived, will the three servers have the same x?',
      {
        Yes: 'All servers have carried out the commands in the same order.',
        No: 'Every server has carried out both commands, but not in the same order.',
      },
      () => yesIf(stage.settle().agrees()),
    );
    tell.say(
      `Nothing has crashed, and yet s1 tells its clients ${stage.valueOn('s1')}, while s3 tells them ${stage.valueOn('s3')}.`,
    );
  },
};

export const theLog: PrimerChapter = {
  title: 'The log',
  servers: THREE,
  code: copier,
  play(stage, tell) {
    stage.take(proposes('s1', 'x = 3')).settle();
    stage.take(...RACE).settle();
    tell.say(
      'A *state machine* is a program whose data depends only on its commands and their order, as our x does.',
    );
    tell.say('This order is what the *log* records: it is the list of a server’s commands.');
    tell.say('Each item of a log is an *entry*, and these logs differ from the second entry on.');
    tell.say('Two servers with the same log, such as s1 and s2, always reach the same x.');
    tell.say(
      'If all copies follow the same log, they are a *replicated state machine*: to clients, they look like one reliable server.',
    );
    tell.say('Getting servers to agree on one log, even while some of them crash, is *consensus*.');
    tell.say('*Raft* is a set of rules for consensus, and you will now see them at work.');
  },
};
