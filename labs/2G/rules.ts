/** The rules that lab 2G's scenarios judge themselves. The grader's properties judge every majority at every step. */
import { HARMLESS, type Rule } from '../../grader/index.ts';

export const learnerCatchesUp: Rule = {
  id: 'learner-catches-up',
  sentence: 'A leader makes a learner a voter only after the learner has caught up.',
  paper: 'dissertation §4.2.1',
  ...HARMLESS.unsettles,
};

export const learnersStayLearners: Rule = {
  id: 'learners-stay-learners',
  sentence: 'A leader rejects `changeServers` while its configuration has learners or is joint.',
  paper: 'the handout of lab 2G',
  ...HARMLESS.misleads,
};

export const commandsGoOn: Rule = {
  id: 'commands-go-on',
  sentence: 'A leader keeps accepting commands while the configuration changes.',
  paper: '§6',
  ...HARMLESS.stalls,
};

export const requestEndsWithTerm: Rule = {
  id: 'request-ends-with-term',
  sentence: 'A leader forgets the request of the administrator when it stops leading.',
  paper: 'the handout of lab 2G',
  ...HARMLESS.unsettles,
};
