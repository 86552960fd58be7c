/** The address of a reading, which its author may have pasted with spaces around it, or as a DOI. */

/** Other schemes are refused, because a link to one could run code or open a local file. */
export const READING_ADDRESS = /^\s*(?:https?:\/\/[^\s/?#]\S*|(?:doi|DOI):\s*10\.[\d.]+\/\S+)\s*$/

/** The web address to which it leads. A DOI may hold characters that have a meaning in an address. */
export const readingAddress = (written: string): string =>
  written
    .trim()
    .replace(
      /^doi:\s*(.*)/i,
      (_, doi: string) => `https://doi.org/${doi.replace(/[%#?]/g, encodeURIComponent)}`,
    )
