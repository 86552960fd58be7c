/** A source text, with the lines and columns of its offsets. */
import { PythonError } from './errors.ts'
import { MAX_NESTING } from './limits.ts'
import type { Span } from './syntax.ts'

export function errorAt(span: Span, message: string): PythonError {
  const length = span.line === span.endLine ? span.to - span.from : 1
  return new PythonError(message, span.line, span.column, span.column + Math.max(1, length))
}

export class Source {
  readonly text: string
  private readonly starts = [0]
  private depth = 0

  constructor(text: string) {
    this.text = text
    for (const end of text.matchAll(/\r\n?|\n/g)) this.starts.push(end.index + end[0].length)
  }

  private lineAt(offset: number): number {
    let [low, high] = [0, this.starts.length]
    while (high - low > 1) {
      const middle = (low + high) >> 1
      if (this.starts[middle]! <= offset) low = middle
      else high = middle
    }
    return low + 1
  }

  span(from: number, to: number): Span {
    const line = this.lineAt(from)
    const endLine = this.lineAt(Math.max(from, to - 1))
    return { line, endLine, column: from - this.starts[line - 1]!, from, to }
  }

  refuse(from: number, to: number, message: string): never {
    throw errorAt(this.span(from, to), message)
  }

  /** Reads one level deeper. The limit protects the stack of everything that walks the tree. */
  nested<T>(from: number, read: () => T): T {
    if (++this.depth > MAX_NESTING) this.refuse(from, from + 1, TOO_DEEP)
    const result = read()
    this.depth--
    return result
  }
}

export const TOO_DEEP = `This code is nested more than ${MAX_NESTING} deep. Split it into several statements.`
