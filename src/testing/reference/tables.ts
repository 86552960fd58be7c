/** Reference tables of programs, checks and metrics. */
import { readdirSync } from 'node:fs'
import { cell, read, tableOf } from '../../../scripts/lib/pages.mjs'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { ArgumentSpec } from '../../simulation/kernel/process/argument-specs.ts'
import type { ProgramDefinition } from '../../simulation/kernel/process/program-definition.ts'
import type { Checker, Metric } from '../../simulation/trace/fold.ts'

type Row = readonly string[]
const code = (text: string): string => `\`${text}\``
const table = (head: Row, rows: readonly Row[]) => (rows.length > 0 ? tableOf(head, rows) : '')

const argument = ([key, spec]: [string, ArgumentSpec]): Row => [
  code(key),
  spec.words ? spec.words.map(code).join(', ') : spec.type,
  spec.default === undefined ? 'needed' : spec.default === '' ? '' : code(String(spec.default)),
  cell(spec.says),
]

export function programTables(
  programs: readonly ProgramDefinition[],
  documents: readonly ScenarioDocument[],
): string {
  return programs
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, args }) => {
      const users = documents
        .filter(({ processes }) => processes.some(({ program }) => program === name))
        .map(({ id }) => code(id))
        .join(', ')
      const rows = table(
        ['Argument', 'Value', 'Default', 'Meaning'],
        Object.entries(args).map(argument),
      )
      return `### ${name}\n\n${users && `Used in ${users}.\n\n`}${rows || 'No arguments.\n'}`
    })
    .join('\n')
}

export function checkTable(checkers: readonly Checker[]): string {
  return table(
    ['Check', 'Label', 'Kind', 'Invariant'],
    checkers.map(({ id, label, kind = 'safety', says }) => [
      code(id),
      cell(label),
      kind,
      cell(says),
    ]),
  )
}

/** A metric is described by the doc comment of the constant or the table's entry with its name, in `folder`. */
export function metricTable(metrics: readonly Metric[], folder: string): string {
  if (metrics.length === 0) return ''
  const comment = /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n(?:(?:export )?const | +)(\w+)\b(?!: number)/g
  const comments = readdirSync(new URL(`../../../${folder}`, import.meta.url), {
    recursive: true,
    encoding: 'utf8',
  })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => [...read(`${folder}/${file}`).matchAll(comment)])
  const rows = metrics.map(({ name }) => {
    const text = comments.find((match) => match[2] === name)?.[1]
    if (!text) throw new Error(`${folder} needs a doc comment on “${name}”.`)
    return [code(name), cell(text.replace(/\s*\n +\*\s?/g, ' ').trim())]
  })
  return tableOf(['Metric', 'What it measures'], rows)
}
