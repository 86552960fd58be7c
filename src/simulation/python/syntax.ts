/** The syntax tree. Lines count from 1; `from` and `to` are offsets in the source as it was given. */
export interface Span {
  readonly line: number
  readonly endLine: number
  readonly column: number
  readonly from: number
  readonly to: number
}

/** Write `kind` before `...span`. V8 gives an object that begins with a spread a shape of its own, which slows all its readers. */
type Of<Kind extends string, Fields = unknown> = Span & { readonly kind: Kind } & Readonly<Fields>

export type BinaryOperator =
  '+' | '-' | '*' | '/' | '//' | '%' | '**' | '&' | '|' | '^' | '<<' | '>>'
export type CompareOperator =
  '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in' | 'is' | 'is not'

export type Name = Of<'name', { name: string }>
export type Attribute = Of<'attribute', { object: Expression; name: string }>
export type Slice = Of<
  'slice',
  { lower: Expression | null; upper: Expression | null; step: Expression | null }
>
export type Subscript = Of<'subscript', { object: Expression; index: Expression | Slice }>
/** A null name stands for `**value`. */
export type Keyword = Of<'keyword', { name: string | null; value: Expression }>
export type Call = Of<'call', { callee: Expression; args: Expression[]; keywords: Keyword[] }>
/** A null key stands for `**value`. */
export type Entry = Of<'entry', { key: Expression | null; value: Expression }>
export type Clause = Of<
  'clause',
  { target: Expression; source: Expression; conditions: Expression[] }
>
export type Comprehension = Of<
  'comprehension',
  {
    type: 'list' | 'set' | 'dict' | 'generator'
    /** Only a dict has keys. */
    key: Expression | null
    element: Expression
    clauses: Clause[]
  }
>
export type Compare = Of<'compare', { operands: Expression[]; operators: CompareOperator[] }>
/** A replacement field of an f-string. */
export type Field = Of<
  'field',
  { value: Expression; conversion: 'r' | 's' | null; spec: Expression | null }
>
export type ParameterNode = Of<
  'parameter',
  {
    name: string
    type: 'positional' | 'keywordOnly' | 'rest' | 'keywords'
    default: Expression | null
  }
>
export type Lambda = Of<'lambda', { parameters: ParameterNode[]; body: Expression }>

export type Expression =
  | Of<'constant', { value: null | boolean | number | string }>
  | Of<'float', { value: number }>
  | Of<'fstring', { parts: (string | Field)[] }>
  | Name
  | Attribute
  | Subscript
  | Call
  | Of<'tuple' | 'list' | 'set', { items: Expression[] }>
  | Of<'dict', { entries: Entry[] }>
  | Comprehension
  | Of<'starred', { value: Expression }>
  | Of<'unary', { operator: '-' | '+' | '~'; operand: Expression }>
  | Of<'not', { operand: Expression }>
  | Of<'binary', { operator: BinaryOperator; left: Expression; right: Expression }>
  | Of<'and' | 'or', { operands: Expression[] }>
  | Compare
  | Of<'conditional', { test: Expression; whenTrue: Expression; whenFalse: Expression }>
  | Of<'walrus', { target: Name; value: Expression }>
  | Lambda

export type Branch = Of<'branch', { test: Expression; body: Statement[] }>
/** Its span begins at `def`, after the decorators. The docstring is not in the body. */
export type FunctionDefinition = Of<
  'def',
  {
    name: string
    parameters: ParameterNode[]
    decorators: Expression[]
    doc: string | null
    body: Statement[]
  }
>
export type ClassDefinition = Of<
  'class',
  {
    name: string
    base: Expression | null
    decorators: Expression[]
    doc: string | null
    body: Statement[]
    /** The names with a type annotation, which are the fields of a dataclass. */
    annotated: string[]
  }
>
export type Handler = Of<
  'handler',
  { type: Expression | null; target: Name | null; body: Statement[] }
>
export type Try = Of<
  'try',
  { body: Statement[]; handlers: Handler[]; otherwise: Statement[]; final: Statement[] }
>
export type Raise = Of<'raise', { value: Expression | null; cause: Expression | null }>
/** A null name stands for the module itself. */
export type Alias = Of<'alias', { module: string; name: string | null; target: Name }>
export type Import = Of<'import', { aliases: Alias[] }>
export type Augmented = Of<
  'augmented',
  { target: Expression; operator: BinaryOperator; value: Expression }
>
export type If = Of<'if', { branches: Branch[]; otherwise: Statement[] }>
export type While = Of<'while', { test: Expression; body: Statement[]; otherwise: Statement[] }>
export type For = Of<
  'for',
  { target: Expression; source: Expression; body: Statement[]; otherwise: Statement[] }
>

export type Statement =
  | Of<'expression', { value: Expression }>
  | Of<'assign', { targets: Expression[]; value: Expression }>
  | Augmented
  | Of<'del', { targets: Expression[] }>
  | Of<'pass' | 'break' | 'continue'>
  | Of<'return', { value: Expression | null }>
  | Of<'assert', { test: Expression; message: Expression | null }>
  | If
  | While
  | For
  | Try
  | Raise
  | Import
  | FunctionDefinition
  | ClassDefinition

export type Module = Of<'module', { text: string; doc: string | null; body: Statement[] }>

export type Node =
  | Module
  | Statement
  | Expression
  | Alias
  | Branch
  | Handler
  | Clause
  | Entry
  | Field
  | Keyword
  | ParameterNode
  | Slice

/** Visits a node and then, unless `visit` returns false, the nodes inside it. */
export function walk(node: Node, visit: (node: Node) => unknown): void {
  if (visit(node) === false) return
  for (const field of Object.values(node)) {
    if (typeof field !== 'object' || field === null) continue
    if (!Array.isArray(field)) walk(field as Node, visit)
    else
      for (const child of field)
        if (typeof child === 'object' && child !== null) walk(child as Node, visit)
  }
}
