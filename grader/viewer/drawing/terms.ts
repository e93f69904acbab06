/** The colours of terms. Neighbouring terms differ clearly. None is purple, which is the colour of elections. */

const HUES = [205, 70, 0, 140, 250, 40, 175, 105];

/** A CSS colour. Term 0 is grey. */
export function termColour(term: number): string {
  if (term === 0) return 'var(--term-0)';
  const hue = HUES[(term - 1) % HUES.length];
  return `light-dark(oklch(0.87 0.07 ${hue}), oklch(0.44 0.08 ${hue}))`;
}
