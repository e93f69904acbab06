/** Servers that a scenario plays itself, see `puppet.ts`. Scenarios for version 0.1.0 find their names here, too. */

export {
  type Abilities,
  electSubject,
  VotingPuppet,
  VotingPuppets,
  votingPuppets,
} from './old-names.ts';
export * from './puppet.ts';
