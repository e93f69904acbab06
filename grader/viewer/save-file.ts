/** Hands a file to the browser as a download. This needs no request, so it works whatever else has failed. */

/** The time that a browser gets to begin a download, in milliseconds. */
const DOWNLOAD_MAX = 60_000;

export function saveFile(file: File): void {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement('a'), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MAX);
}
