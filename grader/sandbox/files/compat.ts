/**
 * Release 0.3.2 handed out another `contract/raft.ts`, whose `LabId` listed the labs. Students who still have that file
 * changed nothing, so its checksum counts like today's.
 */

export const EARLIER_CHECKSUM = 'e58d52aa62d46fbd5756021b4bfa93d12af0a9bce8569753044895f3ad11435a';
