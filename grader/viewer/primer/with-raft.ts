/** The later chapters of "Raft in ten minutes": Raft's rules, and their limits. */
import { APPEND_REPLIES, APPENDS, VOTE_REPLIES } from '../stories/spotlight.ts';
import { beats, crashes, partitions, proposes, restarts, timesOut } from '../stories/story.ts';
import {
  begin,
  commandByClick,
  crashByClick,
  electSuccessor,
  FIVE,
  submit,
  THREE,
  yesIf,
} from './moves.ts';
import type { PrimerChapter } from './narrator.ts';

export const majorities: PrimerChapter = {
  title: 'Majorities',
  servers: FIVE,
  play(stage, tell) {
    /** Returns the `decide` function of a question: it submits the command, and says whether s1 commits it. */
    const commits = (command: string) => (): string => {
      submit(stage, command);
      return yesIf(stage.committedOn('s1').includes(command));
    };
    begin(stage);
    tell.say(
      'These five servers follow Raft, and any three of them are a *majority*: more than half.',
    );
    tell.say('A new entry becomes final, or *committed*, when a majority has stored it.');
    tell.say('Click the client, and watch how x changes only after the entry is committed.');
    submit(stage, commandByClick(tell, 'x = 3'));
    tell.say(
      's1 passed the entry on, counted the replies, and told the others that it is committed.',
    );
    tell.about(APPEND_REPLIES);
    tell.say('An entry gets a solid border when its server knows that it is committed.');
    tell.say('Now two servers crash.', () => stage.take(crashes('s4'), crashes('s5')));
    tell.ask(
      'Can the cluster still commit the command “x + 1”?',
      {
        Yes: 'Three of five servers are a majority, so the cluster works as before.',
        No: 'The entry is not committed.',
      },
      commits('x + 1'),
    );
    tell.say('Click s2 or s3 to crash a third server.');
    crashByClick(stage, tell, ['s2', 's3']);
    tell.ask(
      'Can the last two servers commit “x * 2”?',
      {
        Yes: 'The entry is committed.',
        No: 'Both have stored the entry, but two of five are not a majority, so x does not change.',
      },
      commits('x * 2'),
    );
    tell.say(
      'They must wait, because for all they know, the other three are still working without them.',
    );
    tell.say('Any two majorities share a server, so two groups can never decide separately.');
  },
};

export const aLeader: PrimerChapter = {
  title: 'A leader',
  servers: FIVE,
  play(stage, tell) {
    begin(stage, 'x = 3');
    tell.say(
      'To get one order, only one server takes commands: the *leader*, whose log the others copy as its *followers*.',
    );
    tell.ask(
      '“x + 1” and “x * 2” arrive at the same moment again: will all servers reach the same x?',
      {
        Yes: 'Both commands went to the leader, which chose their order for everybody.',
        No: 'The servers disagree.',
      },
      () => {
        stage.take(proposes('s1', 'x + 1'), proposes('s1', 'x * 2')).settle();
        return yesIf(stage.take(beats('s1')).settle().agrees());
      },
    );
    tell.say(
      'The leader regularly sends a *heartbeat*: a message that says “I am still here”.',
      () => stage.take(beats('s1')).settle(),
    );
    tell.about(APPENDS);
    tell.say('Each follower has a *timer*, the arc around it, which every heartbeat refills.', () =>
      stage.wait(50),
    );
    tell.say('Click the leader to crash it.');
    crashByClick(stage, tell, ['s1']);
    tell.say(
      'The first follower whose timer runs out becomes a *candidate*: it asks the others to *vote* for it as their next leader.',
      () => stage.waitUntil(() => stage.withRole('candidate').length > 0),
    );
    tell.say('This is an *election*, and the candidate wins it with the votes of a majority.', () =>
      electSuccessor(stage, 's1'),
    );
    tell.about(VOTE_REPLIES);
    tell.say(`${stage.leader} has won, and the cluster works again without any help from you.`);
    tell.say('Each timer runs for a random time, so two candidates rarely start at once.');
  },
};

export const terms: PrimerChapter = {
  title: 'Terms',
  servers: FIVE,
  play(stage, tell) {
    begin(stage, 'x = 3');
    tell.say(
      'A broken network can split the cluster: click the leader to separate it from the others.',
    );
    stage.take(partitions(tell.click(['s1'], () => 'Separate s1')));
    tell.say('Such a split is a *partition*, and no message can cross it.');
    electSuccessor(stage, 's1');
    const { leader } = stage;
    tell.say(
      `The others have elected ${leader}, but s1 cannot know that, so there are two leaders.`,
    );
    tell.say('To tell old from new, Raft numbers its elections, and each number is a *term*.');
    tell.say(
      'A server votes only once in each term, and a winner needs a majority, so no term has two leaders.',
    );
    tell.say('Each entry has the colour and the small number of the term in which it was created.');
    tell.ask(
      `One client sends “x = 5” to s1, and another sends “x = 9” to ${leader}: which is committed?`,
      {
        'x = 5': 'The old leader has committed its entry.',
        'x = 9': 'Only the new leader reaches a majority, so the old one can commit nothing.',
        Both: 'Both leaders have committed their entries.',
      },
      () => {
        stage.take(proposes('s1', 'x = 5'), proposes(leader, 'x = 9')).settle();
        stage.take(beats(leader)).settle();
        // `slice` skips the first entry, `x = 3`, which both have committed.
        const committed = ['s1', leader].flatMap((server) => stage.committedOn(server).slice(1));
        return committed.length > 1 ? 'Both' : committed.join();
      },
    );
    tell.say(
      'Every message carries a term, and a leader that sees a higher term becomes a follower.',
    );
    tell.say('Click s1 to repair the network.');
    stage.take(partitions(tell.click(['s1'], () => 'Reconnect s1')));
    stage.waitUntil(() => stage.agrees()).settle();
    tell.say(`s1 now follows ${leader}, and has replaced the entry that was never committed.`);
  },
};

export const whoMayLead: PrimerChapter = {
  title: 'Who may lead',
  servers: THREE,
  play(stage, tell) {
    begin(stage, 'x = 3');
    // s3 is partitioned while `x + 1` is committed. The second `partitions` reconnects it.
    stage.take(partitions('s3'));
    submit(stage, 'x + 1');
    stage.take(partitions('s3'));
    tell.say('In this cluster, s3 has missed a committed entry, and now the leader crashes.', () =>
      stage.take(crashes('s1')),
    );
    tell.say('The log of s3 is *behind* that of s2: both end in the same term, but it is shorter.');
    tell.say('A log that ends in a lower term is behind, too, however long it is.');
    tell.say('Click s2 or s3 to choose whose timer runs out first.');
    const candidate = tell.click(['s3', 's2'], (server) => `Choose ${server}`);
    stage.take(timesOut(candidate));
    tell.ask(
      `${candidate} needs the vote of the other server: will it win?`,
      {
        Yes: `${candidate} got the vote, because its log is not behind the voter’s.`,
        No: `${candidate} did not get the vote, because its log is behind the voter’s.`,
      },
      () => yesIf(stage.settle().withRole('leader').includes(candidate)),
    );
    tell.about(VOTE_REPLIES);
    tell.say('A server never votes for a candidate whose log is behind its own.');
    tell.about(VOTE_REPLIES);
    tell.say(
      'Every majority includes a server with the committed entry, so only a candidate that has it can win.',
      () => electSuccessor(stage, 's1'),
    );
    tell.about({ ...VOTE_REPLIES, to: stage.leader });
    tell.say('This is Raft’s promise: a committed entry is never lost or replaced.');
    tell.say(
      'For this promise, a leader commits an entry of an earlier term only together with one of its own (§5.4.2).',
    );
  },
};

export const stillWrong: PrimerChapter = {
  title: 'What can still go wrong',
  servers: THREE,
  play(stage, tell) {
    begin(stage, 'x = 3');
    tell.say('Each server saves its log, term and vote on its *disk*, which survives a crash.');
    tell.say('Click any server to cut the power of all three.');
    tell.click(THREE, () => 'Cut the power');
    stage.take(...THREE.map(crashes));
    tell.ask(
      'The servers start again, and a client sends “x + 1”: what will x be?',
      {
        'x = 1': 'The servers have forgotten the first command.',
        'x = 4':
          'The servers have read their logs from their disks, and carried out both commands.',
      },
      () => {
        stage.take(...THREE.map(restarts));
        electSuccessor(stage, null);
        submit(stage, 'x + 1');
        return stage.valueOn(stage.leader);
      },
    );
    const { leader } = stage;
    tell.say('The client sends another “x + 1”, but the leader crashes before it can reply.', () =>
      stage.take(proposes(leader, 'x + 1')).deliver().take(crashes(leader)).settle(),
    );
    tell.about(APPENDS);
    tell.say(
      'A majority has stored this entry, but no server knows that yet, so its border is dashed.',
    );
    tell.ask(
      'The client hears nothing, so it repeats the command to the next leader: what will x be?',
      {
        'x = 5': 'The first attempt was lost, so the command counts once.',
        'x = 6': 'The first attempt has survived in the logs, so the command counts twice.',
      },
      () => {
        electSuccessor(stage, leader);
        submit(stage, 'x + 1');
        return stage.valueOn(stage.leader);
      },
    );
    tell.say(
      'Real clients therefore number their commands, and the state machine skips repeats (§8 of the Raft paper).',
    );
    tell.say(
      'Raft also cannot help while a majority is down, or if a server lies or a disk forgets.',
    );
    tell.say(
      'You now know Raft: a majority elects a leader, the leader orders the log, and a majority commits each entry.',
    );
  },
};
