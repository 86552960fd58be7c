/** A line of the makefile or of a file that it includes. */
export interface Place {
  /** From 1; 0 where no line is at fault. */
  readonly line: number
  readonly file?: string
}
export const NOWHERE: Place = { line: 0 }

export function sentenceAt({ line, file = 'the makefile' }: Place, text: string): string {
  return line > 0 ? `Line ${line} of ${file}: ${text}.` : `The makefile ${text}.`
}

/** What is wrong with a makefile, in one sentence that names the line. */
export class MakefileError extends Error {
  /** A variable that, if it were given a value, would avoid the error. */
  readonly variable: string

  constructor(place: Place, problem: string, variable = '') {
    super(sentenceAt(place, problem))
    this.variable = variable
  }
}

/** The graph depends on `$(shell uname)`. */
export class UnknownPlatform extends MakefileError {}

/** Untrusted text, shortened and made printable for a message. */
export function quoteName(name: string): string {
  return `“${name.slice(0, 60).replace(/\p{Cc}/gu, '?')}${name.length > 60 ? '…' : ''}”`
}
