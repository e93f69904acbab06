/**
 * The file that marks a learner's own folder, which `init` has made without a course. Only there does `lab` tell how to
 * get a model solution. It lies among the built files, so an update by `kit students` removes it.
 */
export const LEARNER_MARK = 'grader/engine/learner.json';
