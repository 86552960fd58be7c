/** `sim list`: the library's scenarios, with their parameters and metrics. */
import type { Parameter } from '../scenario/document/document.ts'
import { library } from '../scenario/registry/catalogue.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { COMMON_METRICS } from '../simulation/metrics/common-metrics.ts'
import type { Printed } from './lab.ts'

export function list(argv: readonly string[]): Printed {
  const strange = argv.find((word) => word !== '--json')
  if (strange !== undefined)
    throw new BadInput(`The list takes --json and nothing else, not “${strange}”.`)
  const common = [...COMMON_METRICS.map((metric) => metric.name), 'invariantViolations']
  const text = JSON.stringify(
    library.map((document) => ({
      id: document.id,
      revision: document.revision,
      title: document.title,
      section: document.section,
      switches: document.switches.map(describeParameter),
      metrics: [...new Set([...common, ...document.metrics.map((metric) => metric.name)])],
    })),
  )
  return { text: `${text}\n`, status: 0 }
}

function describeParameter(item: Parameter): Record<string, unknown> {
  if (item.kind === 'number') {
    const { key, min, max, step, unit } = item
    return { key, range: { min, max, step }, default: item.default, unit }
  }
  return {
    key: item.key,
    values: item.values.map((choice) => choice.value),
    default: item.default,
    unit: null,
    ...(item.fix === undefined ? {} : { fix: item.fix }),
  }
}
