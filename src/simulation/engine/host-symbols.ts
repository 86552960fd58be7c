/**
 * Keeps a machine's name from changing a run. A longer name would make longer messages, so a renamed machine's programs
 * know it by a symbol that is as long as its standard name. The name replaces the symbol in whatever is recorded.
 *
 * A symbol is the standard name with its first letter replaced by one of Unicode's noncharacters, which are reserved for
 * such internal use. So it is never confused with a text that happens to hold the name.
 */

import { type Names, NO_NAMES, type Renaming, renaming } from '../trace/machine-names.ts'

/** Takes A to U+FDD0. */
const SHIFT = 0xfdd0 - 65
/** Stands for the space after a table's column of machines, which must be as wide as the longest name. */
const COLUMN_END = '\ufdea'
const MARK = /[\ufdd0-\ufdea]/g
const SYMBOL = /[\ufdd0-\ufde9]\w*/g

const STANDARD_WIDTH = 4

const shifted = (letter: string, by: number): string =>
  String.fromCharCode(letter.charCodeAt(0) + by)

/** The text as it would be if no machine had a name. */
export const withStandardNames = (text: string): string =>
  text.replace(MARK, (mark) => shifted(mark, -SHIFT))

/** In a message, a symbol's mark takes one byte, as the letter would. It is the letter with its top bit set. */
export const markToByte = (unit: string): string | undefined =>
  unit.match(MARK) ? shifted(unit, 128 - SHIFT) : undefined

export const bytesToMarks = (text: string): string =>
  text.replace(/[\xc1-\xdb]/g, (byte) => shifted(byte, SHIFT - 128))

export class HostSymbols {
  /** The symbol for a machine's given or standard name. Any other word stays as it is. */
  readonly symbolOf: Renaming
  readonly standardNameOf: Renaming
  private readonly columnWidth: number
  private readonly names = new Map<string, string>()

  constructor(names: Names = NO_NAMES) {
    const symbols = new Map<string, string>()
    for (const [standard, name] of names) {
      const symbol = standard.replace(/^[A-Z]/, (letter) => shifted(letter, SHIFT))
      symbols.set(standard, symbol)
      this.names.set(symbol, name)
    }
    this.columnWidth = Math.max(STANDARD_WIDTH, ...[...names.values()].map(({ length }) => length))
    this.symbolOf = renaming(names, symbols)
    this.standardNameOf = renaming(names, NO_NAMES)
  }

  /** The text with names in place of symbols. A symbol that was cut short with its message's text has no name. */
  spell(text: string): string {
    if (this.names.size === 0) return text
    return text
      .replace(SYMBOL, (symbol) => this.names.get(symbol) ?? withStandardNames(symbol))
      .replace(/(\w+) *\ufdea/g, (_, cell: string) => `${cell.padEnd(this.columnWidth)} `)
  }

  /** A cell of a table's column of machines, with the space after it. */
  cell(host: string): string {
    return host.padEnd(STANDARD_WIDTH) + (this.names.size > 0 ? COLUMN_END : ' ')
  }

  /** A random stream keeps its standard name: `loss/alice` is `loss/W1`, and `alice.user.tasks` is `W1.user.tasks`. */
  streamName(name: string): string {
    return name.replace(/(?<=^[^/]*\/)\w+|^\w+(?=[^/]*$)/, this.standardNameOf)
  }
}

export const NO_SYMBOLS = new HostSymbols()
