function needsPersist(before: PersistentState, after: PersistentState): boolean {
  const fields = ['currentTerm', 'votedFor', 'log', 'snapshot'] as const;
  return fields.some((field) => before[field] !== after[field]);
}
