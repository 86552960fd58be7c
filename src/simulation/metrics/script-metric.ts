/** Makes a metric of an expression over the variables of a document's scripts. */
import { asNumber, isTrue } from '../trace/expression/evaluate.ts'
import { parseExpression } from '../trace/expression/parse.ts'
import { ExpressionError, formatValue } from '../trace/expression/syntax.ts'
import type { Metric } from '../trace/fold.ts'
import type { ScriptMetric, ScriptNames } from '../trace/script.ts'
import { ScriptObserver } from '../trace/script-observer.ts'

export function scriptMetric(spec: ScriptMetric, names: ScriptNames): Metric {
  const { name, when, aggregate = when === undefined ? 'last' : 'first' } = spec
  const expression = parseExpression(spec.value)
  const condition = parseExpression(when ?? 'true')
  const isAtEndOnly = when === undefined && aggregate === 'last'
  return {
    name,
    start(context) {
      let result: number | string | null = null
      let isFinal = false
      const sample = (): void => {
        try {
          if (isFinal || !isTrue(observer.evaluate(condition))) return
          const value = observer.evaluate(expression)
          if (aggregate === 'min' || aggregate === 'max')
            result = Math[aggregate](asNumber(value, expression.at), Number(result ?? value))
          else result = typeof value === 'number' ? value : formatValue(value)
          isFinal = aggregate === 'first'
        } catch (error) {
          if (!(error instanceof ExpressionError)) throw error
          result = `error: ${error.message}`
          isFinal = true
        }
      }
      const observer = new ScriptObserver(context, names, isAtEndOnly ? () => {} : sample)
      return (endNs) => {
        observer.end(endNs)
        sample()
        return result
      }
    },
  }
}
