/** Zip files with the faults of real ones. */
import { strToU8, zipSync } from 'fflate';

/** A zip without compression. */
export function plainZip(files: Readonly<Record<string, string>>): Buffer<ArrayBuffer> {
  const entries = Object.entries(files).map(([path, text]) => [path, strToU8(text)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }));
}

/** A zip that counts only its first entry, as one with 65,537 entries does. */
export function miscountedZip(files: Readonly<Record<string, string>>): Buffer<ArrayBuffer> {
  const zip = plainZip(files);
  for (const field of [8, 10]) zip.writeUInt16LE(1, zip.length - 22 + field);
  return zip;
}

/** Replaces a text in a zip by as many bytes, each written as a character of Latin-1. */
export function withBytes(zip: Buffer, text: string, bytes: string): Buffer<ArrayBuffer> {
  return Buffer.from(zip.toString('latin1').replaceAll(text, bytes), 'latin1');
}
