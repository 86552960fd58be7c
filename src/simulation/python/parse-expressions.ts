/** Expressions, from Lezer's tree. */
import { numberLiteral, stringLiteral } from './literals.ts'
import { errorAt } from './source.ts'
import type {
  BinaryOperator,
  Clause,
  CompareOperator,
  Comprehension,
  Entry,
  Expression,
  Keyword,
  Name,
  ParameterNode,
  Slice,
  Span,
} from './syntax.ts'
import { spanOf, splitAt, type Tree } from './tree.ts'

export const nameOf = (tree: Tree): Name => ({
  kind: 'name',
  ...tree.span,
  name: tree.text.normalize('NFKC'),
})

export const expression = (tree: Tree): Expression =>
  tree.source.nested(tree.from, () => convert(tree))

function convert(tree: Tree): Expression {
  const { span, children } = tree
  const inside = children.slice(1, -1)
  switch (tree.name) {
    case 'VariableName':
      return nameOf(tree)
    case 'Number':
      return numberLiteral(tree)
    case 'String':
    case 'ContinuedString':
      return stringLiteral(tree, expression)
    case 'None':
      return { kind: 'constant', ...span, value: null }
    case 'Boolean':
      return { kind: 'constant', ...span, value: tree.text === 'True' }
    case 'ParenthesizedExpression':
      return expression(inside[0]!)
    case 'TupleExpression':
      return { kind: 'tuple', ...span, items: items(inside) }
    case 'ArrayExpression':
      return { kind: 'list', ...span, items: items(inside) }
    case 'SetExpression':
      return { kind: 'set', ...span, items: items(inside) }
    case 'DictionaryExpression':
      return { kind: 'dict', ...span, entries: splitAt(inside, ',').map(entry) }
    case 'ComprehensionExpression':
      return comprehension('generator', inside, span)
    case 'ArrayComprehensionExpression':
      return comprehension('list', inside, span)
    case 'SetComprehensionExpression':
      return comprehension('set', inside, span)
    case 'DictionaryComprehensionExpression':
      return comprehension('dict', inside, span)
    case 'CallExpression':
      return call(expression(children[0]!), children[1]!, span)
    case 'MemberExpression':
      return member(children, span)
    case 'UnaryExpression':
    case 'BinaryExpression':
      return isLogical(children) ? logical(flatten(tree)) : arithmetic(children, span)
    case 'ConditionalExpression': {
      const [whenTrue, test, whenFalse] = [0, 2, 4].map((i) => expression(children[i]!))
      return {
        kind: 'conditional',
        ...span,
        test: test!,
        whenTrue: whenTrue!,
        whenFalse: whenFalse!,
      }
    }
    case 'NamedExpression':
      return walrus(children)
    case 'LambdaExpression': {
      const list = children.find((child) => child.name === 'ParamList')
      return {
        kind: 'lambda',
        ...span,
        parameters: parameters(list?.children ?? []),
        body: expression(children.at(-1)!),
      }
    }
    default:
      return tree.refuse(tree.name === 'Ellipsis' ? 'Replace "..." with a value.' : undefined)
  }
}

function walrus(trees: Tree[]): Expression {
  if (trees[0]!.name !== 'VariableName') trees[0]!.refuse('Only a name can stand before ":=".')
  return {
    kind: 'walrus',
    ...spanOf(trees),
    target: nameOf(trees[0]!),
    value: expression(trees[2]!),
  }
}

function item(trees: Tree[]): Expression {
  if (trees.length === 1) return expression(trees[0]!)
  if (trees[0]!.text !== '*' || trees.length > 2) trees[0]!.refuse()
  return { kind: 'starred', ...spanOf(trees), value: expression(trees[1]!) }
}

export const items = (trees: Tree[]): Expression[] => splitAt(trees, ',').map(item)

/** One expression, or a tuple without parentheses. */
export function expressions(trees: Tree[]): Expression {
  if (trees.some((tree) => tree.name === ','))
    return { kind: 'tuple', ...spanOf(trees), items: items(trees) }
  return item(trees)
}

function entry(trees: Tree[]): Entry {
  const key = trees.length === 2 ? null : expression(trees[0]!)
  return { kind: 'entry', ...spanOf(trees), key, value: expression(trees.at(-1)!) }
}

function comprehension(type: Comprehension['type'], trees: Tree[], span: Span): Expression {
  const [head = [], ...loops] = splitAt(trees, 'for')
  if (head.length !== (type === 'dict' ? 3 : 1))
    head[0]!.refuse('A comprehension cannot unpack with "*". Use a second "for".')
  if (loops.length > 20) head[0]!.refuse('A comprehension may have at most 20 loops.')
  const clauses = loops.map((loop): Clause => {
    const [target, rest] = splitAt(loop, 'in')
    const [source, ...conditions] = splitAt(rest!, 'if').map(item)
    return {
      kind: 'clause',
      ...spanOf(loop),
      target: expressions(target!),
      source: source!,
      conditions,
    }
  })
  const key = type === 'dict' ? expression(head[0]!) : null
  return { kind: 'comprehension', ...span, type, key, element: expression(head.at(-1)!), clauses }
}

/** The arguments of a list. The commas of a generator's target separate no arguments. */
function argumentRuns(list: Tree): Tree[][] {
  const inside = list.children.slice(1, -1)
  const loop = inside.findIndex((tree) => tree.name === 'for')
  if (loop < 0) return splitAt(inside, ',')
  const last = inside.findLastIndex((tree) => tree.name === 'in')
  if (loop !== 1 || inside.slice(last).some((tree) => tree.name === ',')) {
    inside[loop]!.refuse(
      'Put a generator expression in parentheses unless it is the only argument.',
    )
  }
  return [inside]
}

export function call(callee: Expression, list: Tree, span: Span): Expression {
  const args: Expression[] = []
  const keywords: Keyword[] = []
  const names = new Set<string | null>()
  for (const run of argumentRuns(list)) {
    const first = run[0]!
    const operator = run[1]?.name === 'AssignOp' ? run[1].text : ''
    if (operator === '=' || (run.length === 2 && first.text === '**')) {
      const name = operator ? nameOf(first).name : null
      if (name && names.has(name)) first.refuse(`The argument "${name}" is given twice.`)
      names.add(name)
      keywords.push({ kind: 'keyword', ...spanOf(run), name, value: expression(run.at(-1)!) })
    } else if (run.length === 2 ? names.has(null) : names.size > 0) {
      first.refuse('An argument without a name cannot follow one with a name.')
    } else if (operator) args.push(walrus(run))
    else args.push(run.length > 2 ? comprehension('generator', run, spanOf(run)) : item(run))
  }
  return { kind: 'call', ...span, callee, args, keywords }
}

function member([owner, ...rest]: Tree[], span: Span): Expression {
  const object = expression(owner!)
  if (rest[0]!.name === '.')
    return { kind: 'attribute', ...span, object, name: nameOf(rest[1]!).name }
  const inside = (rest[0]!.name === 'Subscript' ? rest[0]!.children : rest).slice(1, -1)
  const isSlice = inside.length === 1 && inside[0]!.name === 'Slice'
  return {
    kind: 'subscript',
    ...span,
    object,
    index: isSlice ? slice(inside[0]!) : expressions(inside),
  }
}

function slice(tree: Tree): Slice {
  const [lower = null, upper = null, step = null] = splitAt(tree.children, ':').map((run) =>
    run[0] ? expression(run[0]) : null,
  )
  return { kind: 'slice', ...tree.span, lower, upper, step }
}

function arithmetic(trees: Tree[], span: Span): Expression {
  if (trees.length === 2) {
    if (trees[0]!.text === '*') return item(trees)
    return {
      kind: 'unary',
      ...span,
      operator: trees[0]!.text as '-',
      operand: expression(trees[1]!),
    }
  }
  return {
    kind: 'binary',
    ...span,
    operator: binaryOperator(trees[1]!, trees[1]!.text),
    left: expression(trees[0]!),
    right: expression(trees[2]!),
  }
}

export function binaryOperator(tree: Tree, text: string): BinaryOperator {
  return text === '@' ? tree.refuse('There is no operator "@".') : (text as BinaryOperator)
}

const LOGICAL = new Set(['and', 'or', 'not', 'in', 'is', 'CompareOp'])
const isLogical = (children: Tree[]): boolean => children.some((child) => LOGICAL.has(child.name))

/** Lezer neither chains comparisons nor gives `not` its precedence, so these are grouped again. */
function flatten(root: Tree): Tree[] {
  const flat: Tree[] = []
  const pending = [root]
  for (let tree = pending.pop(); tree; tree = pending.pop()) {
    const children = /^(Unary|Binary)Expression$/.test(tree.name) ? tree.children : []
    if (isLogical(children)) pending.push(...children.reverse())
    else flat.push(tree)
  }
  return flat
}

function logical(trees: Tree[]): Expression {
  const span = spanOf(trees)
  const first = trees[0]!
  for (const kind of ['or', 'and'] as const) {
    const runs = splitAt(trees, kind)
    if (runs.length > 1) return { kind, ...span, operands: runs.map(logical) }
  }
  if (first.name === 'not') {
    return {
      kind: 'not',
      ...span,
      operand: first.source.nested(first.from, () => logical(trees.slice(1))),
    }
  }
  const operands = [expression(first)]
  const operators: CompareOperator[] = []
  let words: string[] = []
  for (const tree of trees.slice(1)) {
    if (LOGICAL.has(tree.name)) words.push(tree.text)
    else {
      const operator = words.join(' ')
      if (!/^([=!<>]=|[<>]|in|not in|is|is not)$/.test(operator)) {
        tree.refuse(`There is no operator "${operator}".`)
      }
      operators.push(operator as CompareOperator)
      operands.push(expression(tree))
      words = []
    }
  }
  return operators.length === 0 ? operands[0]! : { kind: 'compare', ...span, operands, operators }
}

export function parameters(trees: Tree[]): ParameterNode[] {
  const list: ParameterNode[] = []
  const names = new Set<string>()
  let plain: ParameterNode['type'] = 'positional'
  for (const run of splitAt(trees, ',')) {
    const first = run[0]!
    const last = list.at(-1)
    const named = run.find((tree) => tree.name === 'VariableName')
    const type: ParameterNode['type'] =
      first.text === '*' ? 'rest' : first.text === '**' ? 'keywords' : plain
    if (last?.type === 'keywords' || (type === 'rest' && plain !== 'positional')) {
      first.refuse('The order of parameters is: plain ones, *args, named ones, **fields.')
    }
    if (type === 'rest') plain = 'keywordOnly'
    if (!named) continue
    const { name } = nameOf(named)
    const value = run.at(-2)?.name === 'AssignOp' ? expression(run.at(-1)!) : null
    if (names.has(name)) named.refuse(`There are two parameters called "${name}".`)
    if (type === 'positional' && !value && last?.default) {
      throw errorAt(named.span, 'A parameter without a default cannot follow one with a default.')
    }
    names.add(name)
    list.push({ kind: 'parameter', ...named.span, name, type, default: value })
  }
  if (
    plain === 'keywordOnly' &&
    !list.some(({ type }) => type === 'rest' || type === 'keywordOnly')
  ) {
    trees[0]!.refuse('A named parameter must follow a bare "*".')
  }
  return list
}
