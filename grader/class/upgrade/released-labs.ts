/**
 * The scenarios and points of each lab in the releases 0.4.0 to 0.7.0.
 *
 * To apply a course file to a stored grade, the kit needs the lab's `base`: its original points, its cap and its basic
 * scenarios. These releases stored only the points after their course had weighted them. Later releases store the base,
 * so this table never changes.
 */
import type { LabBase } from '../../run/points.ts';
import type { OldLab } from './stored-results.ts';

interface ReleasedLab {
  readonly lab: string;
  /** The versions of the results file: 2 in 0.4.0 and 0.5.0, 3 in 0.6.0, and 4 in 0.7.0. */
  readonly formats: readonly number[];
  /** The scenarios in the lab's order. In lab 2A, `35:1` means that scenario 2A.35 has 1 point. */
  readonly points: string;
}

const RELEASED: readonly ReleasedLab[] = [
  {
    lab: '2A',
    formats: [2, 3, 4],
    points: `1:4 2:3 3:2 4:3 5:2 6:2 7:2 8:2 35:1 9:2 10:2 11:3 12:3 13:3 14:3 15:3 16:2 17:3 18:3 19:1 39:1 36:2
      20:3 21:3 22:2 23:3 24:3 37:2 38:1 25:3 26:2 27:3 28:2 29:2 30:1 31:1 32:2 33:1 34:2 40:2 41:10`,
  },
  {
    lab: '2B',
    formats: [2, 3, 4],
    points: `1:2 2:1 3:1 4:1 5:1 6:1 7:1 8:1 9:1 10:2 11:2 12:2 13:1 14:2 15:2 16:1 56:1 17:2 18:2 19:2 20:1 63:1
      21:1 22:1 23:1 24:1 25:1 26:1 27:1 28:2 29:2 30:1 58:1 31:2 60:1 32:2 33:2 34:2 35:2 36:1 64:2 37:2
      38:2 39:1 40:1 65:1 66:1 41:1 42:1 43:1 44:1 45:1 46:1 47:1 50:1 61:1 62:1 68:1 48:2 49:1 59:1 51:1
      52:1 53:1 54:1 57:1 55:2 67:2 69:10`,
  },
  {
    lab: '2C',
    formats: [2, 3, 4],
    points: `1:3 2:3 3:3 4:2 5:2 6:1 7:2 8:3 9:3 10:2 11:2 12:1 13:2 14:1 15:3 16:4 17:2 18:4 19:3 20:3 21:1 22:1
      36:1 23:3 40:1 24:3 25:3 26:2 27:4 28:3 29:3 30:3 31:2 32:1 33:2 34:2 35:1 38:1 39:1 37:1 41:2 42:10`,
  },
  {
    lab: '2D',
    formats: [2, 3, 4],
    points: `1:1 2:2 3:1 4:1 5:1 6:2 7:2 8:1 9:2 10:3 11:3 12:1 13:2 37:1 46:1 14:2 43:1 15:2 38:2 16:3 17:3 18:3
      19:2 20:3 21:3 22:2 51:1 23:3 24:2 44:1 25:2 26:2 27:3 28:2 29:2 30:1 45:1 31:2 32:2 33:2 34:2 36:2
      39:1 40:1 41:1 42:1 49:1 50:1 48:1 35:1 47:2 52:10`,
  },
  {
    lab: '2E',
    formats: [2],
    points: `1:3 2:2 3:3 4:2 5:2 6:2 7:2 35:1 33:2 34:2 8:3 9:3 10:3 11:3 12:3 13:3 14:2 15:2 16:2 37:1 36:2 17:3
      18:2 19:3 20:2 21:2 22:3 23:2 24:2 25:1 38:1 44:1 26:1 27:2 28:3 29:2 30:1 32:2 40:1 41:1 42:1 43:1
      46:2 31:1 39:2 45:10`,
  },
  {
    lab: '2E',
    formats: [3, 4],
    points: `1:3 2:2 3:3 4:2 5:2 6:2 7:2 35:1 33:2 34:2 8:2 9:3 10:2 11:3 12:3 13:3 14:2 15:2 16:2 37:1 36:2 17:3
      18:2 19:3 20:2 21:2 47:1 22:3 23:2 24:2 25:1 38:1 44:1 48:1 26:1 27:2 28:3 29:2 30:1 32:2 40:1 41:1
      42:1 43:1 46:2 31:1 39:2 45:10`,
  },
  {
    lab: '2F',
    formats: [3],
    points: `1:4 2:5 3:3 4:3 5:3 6:3 7:3 8:5 9:3 10:3 11:5 12:3 13:3 14:3 15:3 16:3 17:3 18:3 19:5 20:4 21:3 22:4
      23:3 24:3 25:3 26:4 27:10`,
  },
  {
    lab: '2F',
    formats: [4],
    points: `1:4 2:4 3:3 4:3 5:3 6:3 7:3 8:4 9:3 10:3 11:4 12:3 13:2 14:2 15:3 16:3 17:3 18:3 19:4 20:3 21:3 22:4
      23:3 24:3 25:3 28:2 29:2 30:1 31:1 32:1 26:4 27:10`,
  },
  {
    lab: '2G',
    formats: [3],
    points: `1:4 2:3 3:3 4:3 5:3 6:3 7:3 8:3 9:5 10:3 11:4 12:3 13:3 14:4 15:3 16:3 17:5 18:5 19:3 20:4 21:3 22:3
      23:3 24:7 25:4 26:10`,
  },
  {
    lab: '2G',
    formats: [4],
    points: `1:3 2:3 3:3 4:3 5:3 6:3 7:3 8:3 9:4 10:3 11:3 12:3 13:3 14:3 15:3 16:3 27:2 28:1 17:4 18:4 19:3 20:3
      21:3 22:3 23:3 29:2 30:2 24:6 31:1 25:4 26:10`,
  },
  {
    lab: '2H',
    formats: [4],
    points: '1:8 2:8 3:8 4:8 11:8 5:8 6:8 7:10 8:10 9:20 10:4',
  },
  {
    lab: '2S',
    formats: [2, 3, 4],
    points: '1:4 2:4 3:5 4:5 5:4 6:5 7:8 8:5 9:4 10:6 11:6 12:4 13:5 14:5 15:6 16:6 17:6 18:6 19:6',
  },
  {
    lab: '3A',
    formats: [2, 3, 4],
    points: '1:6 2:6 3:6 4:6 5:5 6:5 7:4 8:6 9:6 10:6 11:6 12:6 13:6 14:6 15:20',
  },
  {
    lab: '3B',
    formats: [2, 3, 4],
    points: '1:5 2:5 3:5 4:5 5:5 6:7 7:6 8:6 9:7 10:6 11:6 12:6 13:6 14:5 15:20',
  },
  {
    lab: '3C',
    formats: [2],
    points: '1:4 2:5 3:5 4:5 5:5 6:4 7:4 8:20 9:5 10:5 11:4 12:4 13:5 14:5 15:20',
  },
  {
    lab: '3C',
    formats: [2, 3, 4],
    points: '1:4 2:5 3:5 4:5 5:5 6:4 7:4 8:14 16:4 17:2 9:5 10:5 11:4 12:4 13:5 14:5 15:20',
  },
  {
    lab: '3D',
    formats: [2],
    points: '1:10 2:5 3:5 4:5 5:5 6:6 7:6 8:6 9:6 10:6 11:6 12:5 13:4 14:5 15:20',
  },
  {
    lab: '3D',
    formats: [2, 3, 4],
    points: '1:10 2:5 3:5 4:5 5:5 6:5 7:5 8:5 16:3 9:6 10:6 11:6 12:5 13:4 14:5 15:20',
  },
];

/**
 * Returns the points that a lab's scenarios can have had in a file of this version, the oldest first: those of each
 * release that has all its public scenarios. Only version 2 can have several, because two releases wrote it.
 */
export function releasedPoints(
  { id, scenarios }: OldLab,
  format: number,
): readonly LabBase['points'][] {
  return RELEASED.filter(({ lab, formats }) => lab === id && formats.includes(format))
    .map(({ points }) => {
      const pairs = points.split(/\s+/).map((pair) => pair.split(':'));
      return Object.fromEntries(pairs.map(([number, share]) => [`${id}.${number}`, Number(share)]));
    })
    .filter((points) => scenarios.every((one) => one.isPrivate || one.id in points));
}
