/**
 * What the search's programs tell its oracle, as notes in the trace. Every Send has a number of its own. The first word
 * of each page of a segment holds a tag, which says for which request it was written, and by which hop.
 */

/** The hop of a tag that the sender itself has written. */
export const BY_SENDER = 7
export const tagOf = (number: number, hop: number): number => 8 * number + hop
export const numberIn = (tag: number): number => Math.floor(tag / 8)

type Tags = readonly number[]
interface AtHop {
  readonly number: number
  readonly hop: number
  /** The server with its boot, which its threads and its migrated copies share. */
  readonly server: string
}

export type Entry =
  | { readonly is: 'sends'; readonly number: number; readonly request: number }
  | {
      readonly is: 'answer'
      readonly number: number
      /** The number in the reply. */
      readonly echo: number
      /** The tag that the replier has put in the first pages, and how many those are. */
      readonly written: readonly [tag: number, pages: number]
      readonly tags: Tags
    }
  | { readonly is: 'further answer'; readonly number: number; readonly echo: number }
  /** A segment when its Send has ended, and before it is used again. */
  | { readonly is: 'rests'; readonly number: number; readonly before: Tags; readonly after: Tags }
  | { readonly is: 'lookup'; readonly wanted: number; readonly found: number }
  | ({ readonly is: 'received'; readonly tags: Tags } & AtHop)
  | ({ readonly is: 'moved'; readonly tags: Tags; readonly beganNs: number } & AtHop)
  | ({ readonly is: 'finished' } & AtHop)
  /** The audit after the idle time. */
  | { readonly is: 'audit' }
  | { readonly is: 'admitted'; readonly host: string }
  | { readonly is: 'logical hosts'; readonly made: number }
