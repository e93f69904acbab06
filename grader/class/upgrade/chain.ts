/**
 * Upgrades a stored document to today's version of its format, one version at a time.
 *
 * This folder is the only part of `class` that knows what earlier releases wrote. A file is upgraded once, where it is
 * read, and is never changed on the disk. To change a format, give it the next number, add a step to its list, and keep a
 * fixture of the old version in `grader/testing/releases`.
 */

/** Converts a document from one version to the next. */
export type UpgradeStep<Document> = (document: Document) => Document;

/** The steps of a format in their order. The first one converts version 1 to version 2. */
export type UpgradeChain<Document> = readonly UpgradeStep<Document>[];

/** The step to a version that only adds optional fields. */
export function unchanged<Document>(document: Document): Document {
  return document;
}

/** Applies all steps from the document's version on. The caller has checked that this version exists. */
export function upgrade<Document extends { readonly version: number }>(
  document: Document,
  chain: UpgradeChain<Document>,
): Document {
  let upgraded = document;
  for (const step of chain.slice(document.version - 1)) {
    upgraded = { ...step(upgraded), version: upgraded.version + 1 };
  }
  return upgraded;
}
