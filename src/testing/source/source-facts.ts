/** Reads from a source file what the constraints of src/testing/source/tidy.test.ts need. Each file is parsed once, and its tree is not kept. */
import { type ESTree, parseSync } from 'rolldown/utils'

type Node = ESTree.Node

export interface Import {
  readonly name: string
  readonly typeOnly: boolean
}

export interface SourceFacts {
  readonly imports: Import[]
  /** What a simulation may not use, each with its line. */
  readonly banned: { readonly line: number; readonly what: string }[]
  /** Lines of markup do not count, because markup is read as a picture and not as steps. */
  readonly functions: { readonly name: string; readonly lines: number }[]
}

const BANNED_MATH =
  /^(random|exp|expm1|log|log1p|log2|log10|a?sinh?|a?cosh?|a?tanh?|atan2|pow|cbrt|hypot)$/
const BANNED_NAMES =
  /^(Date|performance|crypto|Intl|Promise|setTimeout|setInterval|queueMicrotask|WeakRef|FinalizationRegistry)$/
const BANNED_METHODS = /^(localeCompare|toLocale\w*)$/

const nameOf = (node: Node | null | undefined): string =>
  node?.type === 'Identifier' ? node.name : ''

function textOf(node: Node | null | undefined): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0)
    return node.quasis[0].value.raw
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : undefined
}

function importOf(node: Node, text: string): [source: Node | null, typeOnly: boolean] | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
      return [node.source, node.importKind === 'type']
    case 'ExportAllDeclaration':
    case 'ExportNamedDeclaration':
      return [node.source, node.exportKind === 'type']
    case 'TSImportType':
    case 'ImportExpression':
      return [node.source, node.type === 'TSImportType']
    case 'NewExpression': {
      // new URL('./x.ts', import.meta.url) is how a bundler is told of a worker.
      const [path, base] = node.arguments
      const isAsset =
        nameOf(node.callee) === 'URL' &&
        base &&
        text.slice(base.start, base.end) === 'import.meta.url'
      return isAsset ? [path, false] : undefined
    }
  }
}

/** A capitalised call is a system call; without yield* it makes a generator and drops it. */
function droppedCall(call: Node): string | undefined {
  if (call.type === 'ChainExpression') return droppedCall(call.expression)
  if (call.type !== 'CallExpression') return undefined
  const name = nameOf(call.callee.type === 'MemberExpression' ? call.callee.property : call.callee)
  return /^[A-Z]/.test(name) ? `${name}() without yield*` : undefined
}

/** What differs between two browsers, or between two runs, has no place in a simulation. */
function bannedIn(node: Node, parent: Node): string | undefined {
  if (node.async) return 'async'
  if (node.operator === '**' || node.operator === '**=') return '**'
  switch (node.type) {
    case 'MemberExpression': {
      const name = node.computed ? '' : nameOf(node.property)
      if (nameOf(node.object) === 'Math' && BANNED_MATH.test(name)) return `Math.${name}`
      return BANNED_METHODS.test(name) ? name : undefined
    }
    case 'ObjectPattern':
      return nameOf(parent.init ?? parent.right) === 'Math'
        ? 'taking functions out of Math'
        : undefined
    case 'Identifier': {
      if (!BANNED_NAMES.test(node.name)) return undefined
      const isMember = !parent.computed && (parent.property === node || parent.key === node)
      return isMember ? undefined : node.name
    }
    case 'ExpressionStatement':
      return droppedCall(node.expression)
    case 'UnaryExpression':
      return node.operator === 'void' ? droppedCall(node.argument) : undefined
    case 'ForInStatement':
      return 'for…in'
    case 'ForOfStatement':
      return node.await ? 'await' : undefined
    case 'AwaitExpression':
      return 'await'
    case 'TSAnyKeyword':
      return 'any'
  }
}

function readFacts(file: string, text: string): SourceFacts {
  const facts: SourceFacts = { imports: [], banned: [], functions: [] }
  const linesOf = (start: number, end: number): number => text.slice(start, end).split('\n').length
  /** Returns the node's lines of markup. */
  const visit = (node: Node, parent: Node): number => {
    const [source, typeOnly] = importOf(node, text) ?? []
    const path = textOf(source)
    if (path !== undefined) facts.imports.push({ name: path.replace(/\?.*$/, ''), typeOnly })
    const what = bannedIn(node, parent)
    if (what) facts.banned.push({ line: linesOf(0, node.start), what })
    let markup = 0
    for (const field of Object.values(node)) {
      if (Array.isArray(field)) for (const child of field) markup += child ? visit(child, node) : 0
      else if (field?.type) markup += visit(field, node)
    }
    if (node.type === 'JSXElement' || node.type === 'JSXFragment')
      return linesOf(node.start, node.end) - 1
    if (node.params && node.body) {
      const name = nameOf(node.id ?? parent.id ?? parent.key) || 'a function'
      facts.functions.push({ name, lines: linesOf(node.start, node.end) - markup })
    }
    return markup
  }
  const { program, errors } = parseSync(file, text)
  if (errors.length > 0 && program.body.length === 0)
    throw new Error(`${file}: ${errors[0].message}`)
  visit(program, program)
  if (file.endsWith('.tsx')) facts.banned.push({ line: 1, what: 'JSX' })
  return facts
}

const known = new Map<string, { text: string; facts: SourceFacts }>()

export function factsOf(file: string, text: string): SourceFacts {
  if (known.get(file)?.text !== text) known.set(file, { text, facts: readFacts(file, text) })
  return known.get(file).facts
}
