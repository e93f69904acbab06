/**
 * Reads the central directory of a zip file for the facts that zip libraries miss (APPNOTE.TXT 4.3.12 and 4.3.16).
 *
 * Without zip64, the count of entries has 16 bits. The Finder of macOS lets it wrap around after 65,535, and a library
 * that trusts it lists only a part of the files.
 */

/** Returns bytes of the file; fewer at its end. */
export type ReadBytes = (start: number, length: number) => Uint8Array;

const END = { signature: 0x06054b50, length: 22, commentMax: 0xffff } as const;
const ENTRY = { signature: 0x02014b50, length: 46 } as const;

/**
 * Returns the CRC-32 of each entry, in the order of the directory. The length of the result is the true count. It is
 * empty if the end of the file does not say where the directory is, as in some files with zip64.
 */
export function zipChecksums(read: ReadBytes, fileSize: number): readonly number[] {
  const view = (start: number, length: number): DataView => {
    const bytes = read(start, length);
    return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  };
  const tailSize = Math.min(fileSize, END.length + END.commentMax);
  const tail = view(fileSize - tailSize, tailSize);
  let end = tail.byteLength - END.length;
  while (end >= 0 && tail.getUint32(end, true) !== END.signature) end -= 1;
  if (end < 0) return [];
  const [size, start] = [tail.getUint32(end + 12, true), tail.getUint32(end + 16, true)];
  if (start + size > fileSize) return [];

  const directory = view(start, size);
  const checksums: number[] = [];
  let at = 0;
  while (at + ENTRY.length <= size && directory.getUint32(at, true) === ENTRY.signature) {
    checksums.push(directory.getUint32(at + 16, true));
    const lengthAt = (field: number): number => directory.getUint16(at + field, true);
    // The name, the extra field and the comment follow the fixed fields.
    at += ENTRY.length + lengthAt(28) + lengthAt(30) + lengthAt(32);
  }
  return checksums;
}
