/** Finds the parts of a valid expression that cannot mean what their author intended. */

import { nearest } from '../../../base/nearest.ts'
import type { Expression } from '../../../simulation/trace/expression/syntax.ts'
import type { ScenarioDocument } from '../document.ts'
import { either } from '../refusal.ts'
import type { ScriptTypes, TypeScope } from '../script/script-types.ts'
import { atomsWithMark, itemType, type ValueType } from '../script/value-type.ts'

type Binary = Extract<Expression, { type: 'binary' }>
/** `isCondition`: only the truth of the value matters. */
type Use = readonly [node: Expression, scope: TypeScope, isCondition: boolean]

export function expressionProblems(
  document: ScenarioDocument,
  types: ScriptTypes,
  ...[node, scope, isCondition]: Use
): readonly string[] {
  const own = [
    ...(node.type === 'member' ? missingMember(types, node, scope) : []),
    ...(node.type === 'binary' ? impossibleValues(document, types, node, scope) : []),
    ...(node.type === 'binary' && !isCondition ? lostOperand(types, node, scope) : []),
  ]
  const inner = partsOf(types, [node, scope, isCondition])
  return [...own, ...inner.flatMap((use) => expressionProblems(document, types, ...use))]
}

function partsOf(types: ScriptTypes, [node, scope, isCondition]: Use): readonly Use[] {
  const uses = (asCondition: boolean, ...parts: readonly Expression[]): Use[] =>
    parts.map((part) => [part, scope, asCondition])
  switch (node.type) {
    case 'literal':
    case 'name':
      return []
    case 'member':
    case 'negate':
    case 'not':
      return uses(node.type === 'not', node.of)
    case 'index':
      return uses(false, node.of, node.index)
    case 'binary':
      return uses(node.operator === 'and' || node.operator === 'or', node.left, node.right)
    case 'choice':
      return [...uses(true, node.condition), ...uses(isCondition, node.yes, node.no)]
    case 'list':
      return uses(isCondition, ...node.items)
    case 'call':
      return uses(['all', 'any', 'count'].includes(node.name), ...node.items)
    case 'comprehension': {
      let inner = scope
      const clauses = node.clauses.flatMap((clause): Use[] => {
        const source: Use = [clause.source, inner, false]
        inner = types.within(inner, clause)
        return clause.filter ? [source, [clause.filter, inner, true]] : [source]
      })
      return [...clauses, [node.of, inner, isCondition]]
    }
  }
}

function missingMember(
  types: ScriptTypes,
  node: Extract<Expression, { type: 'member' }>,
  scope: TypeScope,
): readonly string[] {
  const { handler, script } = scope
  // A handler that never runs has its own warning.
  if (types.member(node, scope).length > 0 || (handler && !types.posters.has(handler))) return []
  const owners = types.owners(node.of, scope)
  const names = [...types.stored.keys()].flatMap((key) =>
    owners.flatMap((owner) => (key.startsWith(owner) ? key.slice(owner.length) : [])),
  )
  const near = nearest(node.name, names)
  if (script !== null)
    return [`No ${handler ?? 'posted'} message has the field “${node.name}”${near}.`]
  const scripts = either(owners.map((owner) => owner.slice(0, -1)))
  return [`The script ${scripts} never sets “${node.name}”, so it is always 0${near}.`]
}

/** Comparisons with a constant that the other side can never equal. */
function impossibleValues(
  { switches }: ScenarioDocument,
  types: ScriptTypes,
  { operator, left, right }: Binary,
  scope: TypeScope,
): readonly string[] {
  const check = (subject: Expression, constant: Expression, type = types.of(subject, scope)) => {
    if (constant.type !== 'literal' || subject.type === 'literal') return []
    const { value } = constant
    const name = 'name' in subject && subject.type !== 'call' ? `“${subject.name}”` : 'This value'
    const isFree = subject.type === 'name' && !scope.locals?.has(subject.name)
    const parameter = switches.find(({ key }) => isFree && key === subject.name)
    if (parameter?.kind === 'choice') {
      const choices = parameter.values.map((each) =>
        /^\d{1,15}$/.test(each.value) ? String(Number(each.value)) : `'${each.value}'`,
      )
      const written = typeof value === 'string' ? `'${value}'` : String(value)
      return choices.includes(written)
        ? []
        : [`${name} is never ${written}; it is ${either(choices)}.`]
    }
    const texts = atomsWithMark(type, "'")
    if (typeof value !== 'string' || value === '' || texts.includes(value)) return []
    return type.atoms.includes('unknown')
      ? []
      : [`${name} is never '${value}'${nearest(value, texts)}.`]
  }
  if (operator === '==' || operator === '!=') return [...check(left, right), ...check(right, left)]
  if (operator !== 'in') return []
  if (right.type === 'list') return right.items.flatMap((item) => check(left, item))
  return check(right, left, itemType(types.of(right, scope))).map((says) =>
    says.replace(' is never ', ' never contains '),
  )
}

const isMoreThanFlag = ({ atoms }: ValueType): boolean =>
  atoms.some((atom) => atom !== 'flag' && atom !== 'unknown')

/** In Python `and` and `or` give one of their operands. */
function lostOperand(types: ScriptTypes, node: Binary, scope: TypeScope): readonly string[] {
  const { operator, left, right } = node
  const operands = operator === 'or' ? [left, right] : operator === 'and' ? [right] : []
  if (!operands.some((each) => isMoreThanFlag(types.of(each, scope)))) return []
  const choice = operator === 'or' ? 'a if a else b' : 'b if a else a'
  return [
    `“${operator}” gives 1 or 0, not one of its operands. To choose a value, write “${choice}”.`,
  ]
}
