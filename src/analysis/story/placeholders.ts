/** Fills the placeholders in a story's text with the values of this run. */
import { paragraphsOf } from '../../base/marked-text.ts'
import { sentencesOf } from '../../base/sentences.ts'
import { placeholderParts } from '../../simulation/trace/placeholder.ts'
import { citedRules, withRuleNumbers } from '../../simulation/trace/rule-citations.ts'
import { type RunRules, rulesIn } from '../../simulation/trace/run-rules.ts'
import type { NamedMetric } from '../metrics-view.ts'
import { brief, unitOf, valueWords } from '../wording/numbers.ts'
import type { Metrics } from './predictions.ts'

/** As in a scenario document. */
type KnownParameter = { readonly key: string; readonly default: string | number } & (
  | {
      readonly kind: 'choice'
      readonly values: readonly { readonly value: string; readonly label: string }[]
    }
  | { readonly kind: 'number'; readonly unit: string }
)

export interface Figures {
  /** Null while the run is in progress. */
  readonly metrics: Metrics | null
  /** Of a named run, for `{metric:name@run}`. */
  readonly metricsOf?: (run: string) => Metrics | undefined
  readonly named: readonly NamedMetric[]
  readonly switches: readonly KnownParameter[]
  readonly turned: Readonly<Record<string, string | number | boolean>>
  /** The run's rules, for `{rule:id}`. */
  readonly rules: RunRules | undefined
}

/** Omits sentences whose values are unknown because the run is in progress, had nothing to measure, or lacks a cited rule. */
export function fillKnownSentences(text: string, figures: Figures): string {
  return sentencesOf(text)
    .map((sentence) => filledSentence(sentence, figures))
    .filter((sentence) => sentence !== null)
    .join(' ')
}

/** Fills a text of several paragraphs, which are then separated by blank lines. */
export const filledText = (text: string | undefined, figures: Figures): string =>
  paragraphsOf(text ?? '')
    .flatMap((paragraph) => fillKnownSentences(paragraph, figures) || [])
    .join('\n\n')

function filledSentence(sentence: string, figures: Figures): string | null {
  const numbered = withRuleNumbers(sentence, rulesIn(figures.rules))
  if (citedRules(numbered).length > 0) return null
  const words = placeholderParts(numbered).map((part) => {
    if (typeof part === 'string') return part
    return part.kind === 'switch'
      ? parameterWords(part.name, figures)
      : metricWords(part.name, figures)
  })
  return words.includes(null) ? null : words.join('')
}

function metricWords(written: string, { metrics, metricsOf, named }: Figures): string | null {
  const [name = '', run] = written.split('@')
  const value = (run === undefined ? metrics : metricsOf?.(run))?.[name]
  if (value === null || value === undefined) return null
  const unit = named.find((each) => each.name === name)?.unit ?? unitOf(name)
  if (typeof value === 'string') return value
  return measurementWords(brief(value), unit)
}

/** Gives a time in the unit in which one would say it: 5.37 s instead of 5,370 ms, and 201 ms instead of 0.201 s. */
function measurementWords(value: number, unit: string): string {
  if (unit === 'ms' && value >= 1000) return valueWords(value / 1000, 's')
  if (unit === 's' && value > 0 && value < 1) return valueWords(value * 1000, 'ms')
  // From 1 % on, a percentage needs only one decimal.
  return valueWords(unit === '%' && value >= 1 ? Number(value.toFixed(1)) : value, unit)
}

function parameterWords(key: string, { switches: parameters, turned }: Figures): string | null {
  const its = parameters.find((each) => each.key === key)
  if (!its) return null
  const value = turned[key] ?? its.default
  if (its.kind === 'choice')
    return its.values.find((each) => each.value === String(value))?.label ?? String(value)
  return valueWords(Number(value), its.unit)
}
