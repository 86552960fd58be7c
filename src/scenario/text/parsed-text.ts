/** A scenario's text as the parser reads it, before any machine, operation or message has been looked up. */
import type { ActionName } from '../../simulation/trace/outcomes.ts'

/** A word that the editor colours. `from` and `to` are offsets in the whole text. */
export interface Token {
  readonly kind: 'keyword' | 'machine' | 'number' | 'comment'
  readonly from: number
  readonly to: number
}

/** A message or an event as the picture names it, such as `the second YES from P2 to C`. */
export interface Phrase {
  /** Counted from 1. */
  readonly nth: number
  readonly words: string
  readonly from?: string | undefined
  readonly to?: string | undefined
  /** With its `from` and `to`, which may turn out to be part of a label. */
  readonly whole: string
}

/** An `amount` is written as a link has it, such as `10ms` or `50%`. */
export type Act =
  | { readonly kind: 'operation'; readonly machine: string; readonly text: string }
  | {
      readonly kind: 'fault'
      readonly action: ActionName
      readonly target: string
      readonly amount?: string | undefined
    }
  | {
      readonly kind: 'strike'
      readonly action: ActionName
      readonly message: Phrase
      readonly amount?: string | undefined
    }
  | { readonly kind: 'release'; readonly message: Phrase }
  | { readonly kind: 'wait'; readonly ns: number }
  | { readonly kind: 'until'; readonly event: Phrase }
  /** `TIME:ACTION:TARGET`, as links and the command line have it. */
  | { readonly kind: 'exact'; readonly text: string }

export interface TextLine {
  /** Counted from 1. */
  readonly number: number
  /** Its offsets in the whole text, without the line break. */
  readonly from: number
  readonly to: number
  /** Without its comment and the spaces around it. */
  readonly text: string
  /** From its `#` on, or empty. */
  readonly comment: string
  readonly tokens: readonly Token[]
}

/** A line that acts or waits. */
export interface Step {
  readonly line: TextLine
  /** An instant is in ns. */
  readonly start: 'plain' | 'meanwhile' | number
  readonly isSetup: boolean
  readonly act: Act
  /** The words of the `caption` lines below it, or empty. */
  readonly caption: string
}

/** A line such as `title` or `set`, with what follows its first word. */
export interface Heading {
  readonly line: TextLine
  readonly text: string
}

export interface TextProblem {
  /** Counted from 1. */
  readonly line: number
  /** It begins with the line's number. */
  readonly sentence: string
}

export interface ParsedText {
  /** Every line, even a blank or wrong one. */
  readonly lines: readonly TextLine[]
  readonly title?: Heading | undefined
  readonly system?: Heading | undefined
  readonly set?: Heading | undefined
  readonly compare?: Heading | undefined
  readonly time?: Heading | undefined
  /** The captions before the first step. */
  readonly instruction: string
  readonly captions: readonly Heading[]
  readonly hides: readonly Heading[]
  /** The labels and machines of the `hide` lines, each once. */
  readonly hidden: readonly string[]
  readonly steps: readonly Step[]
  /** The lines that are wrong in any system. The resolver finds the others. */
  readonly problems: readonly TextProblem[]
}

export function problemAt(line: number, words: string): TextProblem {
  const sentence = `${words.charAt(0).toUpperCase()}${words.slice(1)}`.replace(/(?<![.?])$/, '.')
  return { line, sentence: `Line ${line}: ${sentence}` }
}
