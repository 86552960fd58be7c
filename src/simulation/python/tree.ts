/** Lezer's tree, with offsets in the original source. */
import type { SyntaxNode } from '@lezer/common'
import { parser } from '@lezer/python'
import { scan } from './scan.ts'
import type { Source } from './source.ts'
import type { Span } from './syntax.ts'

const strict = parser.configure({ strict: true })

export class Tree {
  readonly source: Source
  readonly name: string
  readonly from: number
  readonly to: number
  private readonly node: SyntaxNode
  private readonly offset: number

  constructor(source: Source, node: SyntaxNode, offset: number) {
    this.source = source
    this.node = node
    this.offset = offset
    this.name = node.name
    this.from = node.from + offset
    this.to = Math.min(node.to + offset, source.text.length)
  }

  get children(): Tree[] {
    const children: Tree[] = []
    for (let child = this.node.firstChild; child; child = child.nextSibling) {
      children.push(new Tree(this.source, child, this.offset))
    }
    return children
  }

  get text(): string {
    return this.source.text.slice(this.from, this.to)
  }

  get span(): Span {
    return this.source.span(this.from, this.to)
  }

  refuse(message = 'This is not valid Python.'): never {
    return this.source.refuse(this.from, this.to, message)
  }
}

export const spanOf = (trees: readonly Tree[]): Span =>
  trees[0]!.source.span(trees[0]!.from, trees.at(-1)!.to)

/** The runs of trees between separators. A final empty run, as after a trailing comma, is left out. */
export function splitAt(trees: readonly Tree[], separator: string): Tree[][] {
  const runs: Tree[][] = [[]]
  for (const tree of trees) {
    if (tree.name === separator) runs.push([])
    else runs.at(-1)!.push(tree)
  }
  if (runs.at(-1)!.length === 0) runs.pop()
  return runs
}

const HINTS: readonly [RegExp, string][] = [
  [/^print\s+[^\s(=]/, 'Write print(…) with parentheses.'],
  [/^else\s+if\b/, 'Python writes "elif" instead of "else if".'],
  [/^(if|elif|while)\b[^(]*[^=!<>:]=[^=]/, 'To compare, write "==" instead of "=".'],
  [
    /^(if|elif|else|for|while|def|class|try|except|finally)\b[^:]*$/,
    'Check that it ends with a colon.',
  ],
  [/^(elif|else)\b/, 'Check that it is indented like its "if".'],
  [/(\+\+|--)$/, 'Write "+= 1" or "-= 1".'],
  [/^\/\//, 'A comment begins with "#".'],
]

function syntaxError(source: Source, offset: number): never {
  const at = Math.max(0, Math.min(offset, source.text.trimEnd().length))
  const start = at - source.span(at, at).column
  const line = /^[^\r\n#]{0,300}/.exec(source.text.slice(start))![0].trim()
  if (/^(match|case)\b.*:$/.test(line))
    return source.refuse(
      at,
      at + 1,
      'There is no "match" in this subset of Python. Use "if" and "elif".',
    )
  const hint = HINTS.find(([pattern]) => pattern.test(line))?.[1]
  const remedy =
    hint ?? 'Look for a missing comma, operator or bracket, or a reserved word used as a name.'
  return source.refuse(at, at + 1, `This line is not valid Python. ${remedy}`)
}

function parseMasked(source: Source, masked: string, offset: number): Tree {
  try {
    const tree = strict.parse(masked)
    let broken = tree.length < masked.length ? tree.length : -1
    const cursor = tree.cursor()
    while (broken < 0 && cursor.next()) if (cursor.type.isError) broken = cursor.from
    if (broken < 0) return new Tree(source, tree.topNode, offset)
    return syntaxError(source, broken + offset)
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return syntaxError(source, Number(/\d+/.exec(error.message)?.[0] ?? 0) + offset)
  }
}

export const moduleTree = (source: Source): Tree =>
  parseMasked(source, `${scan(source, 0, source.text.length, false)}\n`, 0)

/** The expression in a field of an f-string. */
export const fieldTree = (source: Source, from: number, to: number): Tree =>
  parseMasked(source, `(${scan(source, from, to, true)})\n`, from - 1).children[0]!.children[0]!
