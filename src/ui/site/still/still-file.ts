/** Where the build puts the still of a link, and how the page learns of it without a request. */
import { scenarioIn } from '../../store/links/plain-links.ts'

/** A link ends with its checksum: four characters of hash, and two of length. */
export const stillKey = (link: string): string => link.slice(-6, -2)

export const stillFile = (link: string): string =>
  `stills/${scenarioIn(link)}/${stillKey(link)}.html`

/** It is empty for a file that is no still. */
export const keyOfFile = (file: string): string => /^stills\/.*\/(\w+)\.html$/.exec(file)?.[1] ?? ''

/** What the build tells the script in index.html. */
export interface StillIndex {
  /** The keys of all stills, with nothing between them. */
  readonly keys: string
  /** The addresses of the lesson screen's style sheets. */
  readonly styles: readonly string[]
}
