/** The details that the cluster view can draw. A story hides those that it has not explained yet. */

export const RING_DETAILS = [
  'roles',
  'terms',
  'timers',
  'logs',
  'commits',
  'disks',
  'state machines',
  'client',
  'message kinds',
] as const;

export type RingDetail = (typeof RING_DETAILS)[number];
