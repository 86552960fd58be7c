/** From source text to the syntax tree. */

import { PythonError } from './errors.ts'
import { groupDigits, MAX_SOURCE_LENGTH } from './limits.ts'
import {
  binaryOperator,
  call,
  expression,
  expressions,
  items,
  nameOf,
  parameters,
} from './parse-expressions.ts'
import { aliasesOf } from './parse-imports.ts'
import { Source } from './source.ts'
import type { Branch, Expression, Handler, Module, Span, Statement } from './syntax.ts'
import { moduleTree, spanOf, splitAt, type Tree } from './tree.ts'

/** Throws a PythonError for the first syntax error, or use of something outside the subset. */
export function parse(text: string): Module {
  if (text.length > MAX_SOURCE_LENGTH) {
    throw new PythonError(
      `A file may have at most ${groupDigits(MAX_SOURCE_LENGTH)} characters.`,
      1,
    )
  }
  const source = new Source(text)
  const stray = text.search(/[\0\p{Cs}]/u)
  if (stray >= 0)
    source.refuse(stray, stray + 1, 'This character is not text. Save the file as UTF-8.')
  const body = statements(moduleTree(source).children)
  return { ...source.span(0, text.length), kind: 'module', text, ...documented(body) }
}

function documented(body: Statement[]): { doc: string | null; body: Statement[] } {
  const first = body[0]?.kind === 'expression' ? body[0].value : null
  return first?.kind === 'constant' && typeof first.value === 'string'
    ? { doc: first.value, body: body.slice(1) }
    : { doc: null, body }
}

function statements(trees: Tree[]): Statement[] {
  return trees.flatMap((tree) => {
    if (tree.name === ':' || tree.name === ';') return []
    if (tree.name === 'StatementGroup') return statements(tree.children)
    return tree.source.nested(tree.from, () => statement(tree, []))
  })
}

const block = (body: Tree): Statement[] => statements(body.children)

/** Lezer's blocks include the blank lines after them. */
function spanTo(tree: Tree, ...blocks: Statement[][]): Span {
  return tree.source.span(tree.from, blocks.flat().at(-1)?.to ?? tree.to)
}

function statement(tree: Tree, decorators: Expression[]): Statement {
  const { children } = tree
  const span = children.length > 0 ? spanOf(children) : tree.span
  const rest = children.slice(1)
  switch (tree.name) {
    case 'ExpressionStatement':
      if (children.length === 1 && children[0]!.name === 'Ellipsis')
        return { kind: 'pass', ...span }
      return { kind: 'expression', ...span, value: expressions(children) }
    case 'AssignStatement':
      return assignment(children, span)
    case 'UpdateStatement': {
      const [target, value] = splitAt(children, 'UpdateOp').map(expressions)
      const sign = children.find((child) => child.name === 'UpdateOp')!
      const operator = binaryOperator(sign, sign.text.slice(0, -1))
      return { kind: 'augmented', ...span, target: target!, operator, value: value! }
    }
    case 'DeleteStatement':
      return { kind: 'del', ...span, targets: items(rest) }
    case 'PassStatement':
      return { kind: 'pass', ...span }
    case 'BreakStatement':
      return { kind: 'break', ...span }
    case 'ContinueStatement':
      return { kind: 'continue', ...span }
    case 'ReturnStatement':
      return { kind: 'return', ...span, value: rest.length > 0 ? expressions(rest) : null }
    case 'AssertStatement': {
      const [test, message = null] = items(rest)
      if (rest.length !== (message ? 3 : 1))
        tree.refuse('"assert" takes a condition and at most one message.')
      return { kind: 'assert', ...span, test: test!, message }
    }
    case 'IfStatement':
    case 'WhileStatement':
    case 'ForStatement':
      return control(tree)
    case 'TryStatement':
      return tryStatement(tree)
    case 'RaiseStatement': {
      if (rest.length > 1 && rest[1]!.name !== 'from')
        tree.refuse('Write raise ValueError("text").')
      const [value = null, cause = null] = splitAt(rest, 'from').map(expressions)
      return { kind: 'raise', ...span, value, cause }
    }
    case 'ImportStatement':
      return { kind: 'import', ...span, aliases: aliasesOf(tree) }
    case 'DecoratedStatement':
      return statement(children.at(-1)!, children.slice(0, -1).map(decorator))
    case 'FunctionDefinition':
    case 'ClassDefinition':
      return definition(tree, decorators)
    default:
      return tree.refuse()
  }
}

function assignment(children: Tree[], span: Span): Statement {
  const plain = children.filter((child) => child.name !== 'TypeDef')
  const targets = splitAt(plain, 'AssignOp').map(expressions)
  const isAnnotated = plain.length < children.length
  if (
    isAnnotated &&
    (targets.length > 2 || !/^(name|attribute|subscript)$/.test(targets[0]!.kind))
  ) {
    children[0]!.refuse('Only a single variable can have a type annotation.')
  }
  if (targets.length > 1) return { kind: 'assign', ...span, value: targets.pop()!, targets }
  return { kind: 'pass', ...span }
}

function control(tree: Tree): Statement {
  const [main, last] = splitAt(tree.children, 'else') as [Tree[], Tree[]?]
  if (tree.name === 'IfStatement') {
    const branches = splitAt(main.slice(1), 'elif').map((run): Branch => {
      if (run.length < 2) run[0]!.refuse('"elif" needs a condition. Without one, write "else".')
      const test = expression(run[0]!)
      const body = block(run[1]!)
      return { ...spanTo(run[0]!, body), kind: 'branch', test, body }
    })
    const otherwise = last ? block(last[0]!) : []
    return { ...spanTo(tree, branches.at(-1)!.body, otherwise), kind: 'if', branches, otherwise }
  }
  const [first, source] = splitAt(main.slice(1, -1), 'in').map(expressions)
  const body = block(main.at(-1)!)
  const otherwise = last ? block(last[0]!) : []
  const loop = { ...spanTo(tree, body, otherwise), body, otherwise }
  return source
    ? { ...loop, kind: 'for', target: first!, source }
    : { ...loop, kind: 'while', test: first! }
}

function tryStatement(tree: Tree): Statement {
  const [first, last] = splitAt(tree.children, 'finally') as [Tree[], Tree[]?]
  const [main, otherwiseTrees] = splitAt(first, 'else') as [Tree[], Tree[]?]
  const [head, ...runs] = splitAt(main, 'except')
  const words = main.filter(({ name }) => name === 'except')
  if (runs.length === 0 && (otherwiseTrees || !last))
    head![0]!.refuse('"try" needs an "except" after it, or only a "finally".')
  const handlers = runs.map((run, i): Handler => {
    const [type, word, named] = run.slice(0, -1)
    if (type?.text === '*' || (word && word.name !== 'as'))
      type!.refuse('Write "except KeyError as error:" or "except (KeyError, IndexError):".')
    if (!type && i < runs.length - 1)
      words[i]!.refuse('An "except" without a class must be the last.')
    const body = block(run.at(-1)!)
    const parts = { type: type ? expression(type) : null, target: named ? nameOf(named) : null }
    return { ...spanTo(words[i]!, body), kind: 'handler', ...parts, body }
  })
  const [body = [], otherwise = [], final = []] = [head![1], otherwiseTrees?.[0], last?.[0]].map(
    (each) => each && block(each),
  )
  const span = spanTo(tree, handlers.at(-1)?.body ?? [], otherwise, final)
  return { kind: 'try', ...span, body, handlers, otherwise, final }
}

function decorator(tree: Tree): Expression {
  const parts = tree.children.slice(1)
  const list = parts.at(-1)!.name === 'ArgList' ? parts.pop() : undefined
  const [first, ...others] = parts.filter(({ name }) => name !== '.')
  let callee: Expression = nameOf(first!)
  if (others.length > 2) tree.refuse('A decorator is a name, with or without arguments.')
  for (const each of others)
    callee = {
      ...spanOf([first!, each]),
      kind: 'attribute',
      object: callee,
      name: nameOf(each).name,
    }
  return list ? call(callee, list, spanOf([first!, list])) : callee
}

function annotatedIn(trees: Tree[]): string[] {
  return trees.flatMap((tree) => {
    if (tree.name === 'StatementGroup') return annotatedIn(tree.children)
    const [target, type] = tree.name === 'AssignStatement' ? tree.children : []
    const isField = target?.name === 'VariableName' && type?.name === 'TypeDef'
    return isField && !/^:\s*(\w+\.)?ClassVar\b/.test(type.text) ? nameOf(target).name : []
  })
}

function definition(tree: Tree, decorators: Expression[]): Statement {
  const { children } = tree
  const [, named, list] = children as [Tree, Tree, Tree]
  const { name } = nameOf(named)
  if (list.name === 'TypeParamList') list.refuse('There are no type parameters.')
  const inside = list.name === 'Body' ? [] : list.children.slice(1, -1)
  const body = block(children.at(-1)!)
  const common = { ...spanTo(tree, body), name, decorators, ...documented(body) }
  if (tree.name !== 'ClassDefinition')
    return { ...common, kind: 'def', parameters: parameters(inside) }
  const [base, extra] = inside
  if (extra && inside.length + +(extra.name !== ',') > 2)
    extra.refuse(
      inside.at(-1)!.text === 'Enum'
        ? `Write "class ${name}(Enum):", and use each member’s value.`
        : 'A class can have only one base. Keep other shared code in functions.',
    )
  const annotated = [...new Set(annotatedIn(children.at(-1)!.children))]
  return { ...common, kind: 'class', base: base ? expression(base) : null, annotated }
}
