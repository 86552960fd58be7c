/** How a system declares its transactions and groups for the Timeline. */

import type { EntityId, RecordIndex } from '../../simulation/trace/record.ts'
import type { Tone } from './figure.ts'

/** How far a transaction has come. */
export interface Phase {
  /** Such as `T1`. */
  readonly transaction: string
  /** The transaction in full, such as `T1 on W1: note`. */
  readonly subject: string
  /** What it writes, once that is known. */
  readonly files?: string | undefined
  /** Such as `voting` or `aborted`. */
  readonly word: string
  readonly reason?: string | undefined
  /** An earlier attempt has aborted. */
  readonly isRetry?: boolean
}

export interface BarState {
  /** From the longest form to the shortest, without the bar's name. Each must be true by itself. */
  readonly words: readonly string[]
  readonly tone: Tone
  /** It can still be undone, and is drawn dashed. */
  readonly isProvisional?: boolean | undefined
  /** What is drawn instead while a question is open, if the words would answer one. */
  readonly duringQuestion?: BarState | undefined
}

/** What “Why?” needs to explain a bar's words, besides the record at which they begin. */
export interface BarGrounds {
  /** The machines that keep it in this state, such as P3 in “committed at C; P3 in doubt”. */
  readonly waitsFor?: readonly EntityId[] | undefined
  /** The earlier records that its words tell, such as the abort in “committed at C; aborted at P1”. */
  readonly restsOn?: readonly RecordIndex[] | undefined
}

/** A state that holds from its record until the next stretch. */
export interface Stretch extends BarState, BarGrounds {
  readonly at: RecordIndex
  /** In a shell session, whose bars are often too short to divide: the facts for a label of the whole bar. */
  readonly phase?: Phase | undefined
  /** Its words without the event that begins it, for a range that leaves that event out. */
  readonly lastingWords?: readonly string[] | undefined
  /** Former labels, by which stored steps still find it. */
  readonly aliases?: readonly string[] | undefined
}

/** One attempt of a transaction, or a group for as long as it has members. */
export interface DeclaredBar {
  readonly kind: 'transaction' | 'group'
  readonly name: string
  /** Shorter forms of a group's name, from the longest to the shortest. By default its first two words. */
  readonly shortNames?: readonly string[] | undefined
  /** Other groups are drawn beside it, so its name matters more than its members. */
  readonly isAmongOthers?: boolean | undefined
  /** A group's row, by default its name. In a row that is called otherwise, a bar's label begins with its name. */
  readonly row?: string | undefined
  /** The name of the bar under which it lies. */
  readonly parent?: string | undefined
  /** In the order of their records. The last of a transaction is its outcome, and may begin at `end`. */
  readonly stretches: readonly Stretch[]
  /** NONE if it never ends. */
  readonly end: RecordIndex
  readonly commitPoint?: RecordIndex | undefined
  /** The crashes that cut a phase short. From each until the next phase, the Diagram's band has this bar's words. */
  readonly interruptions?: readonly RecordIndex[] | undefined
  /** What a click selects; by default the entity of the stretch's record. */
  readonly entity?: EntityId | undefined
}

/** What follows a transaction's name where its outcome has no room. */
export const SIGNS: Partial<Record<Tone, string>> = { reply: ' ✓', loss: ' ✗' }

/** A bar's stretches while a question is open. Those that then say the same are joined, because a border would give away a change. */
export function duringQuestion({ stretches }: DeclaredBar): Stretch[] {
  const shown: Stretch[] = []
  for (const stretch of stretches) {
    const { at, aliases = [], phase, duringQuestion: state } = stretch
    const last = shown.at(-1)
    const [word = ''] = state?.words ?? []
    if (!state) shown.push(stretch)
    else if (last?.words[0] === word)
      shown[shown.length - 1] = { ...last, aliases: [...(last.aliases ?? []), ...aliases] }
    else
      shown.push({ ...state, at, aliases, phase: phase && { ...phase, word, reason: undefined } })
  }
  return shown
}
