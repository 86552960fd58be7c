/** The tables of reference values, by category. */
import { type ReactElement, useMemo, useState } from 'react'
import {
  CATEGORIES,
  CATEGORY_IDS,
  type Category,
  provenanceLabel,
} from '../../analysis/wording/provenance.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { hasTolerance, type LabRow, resultOf, rowRequests } from '../../lab/row.ts'
import { labRows } from '../../lab/rows.ts'
import type { RunResults } from '../../lab/run-request.ts'
import { tableCsv, tableRow } from '../../lab/table.ts'
import { Button } from '../controls/button.tsx'
import { FigureRow } from './figure-row.tsx'
import { RunBar } from './run-bar.tsx'
import { ROLE } from './table-roles.ts'
import { download, useAutoRun, useProgress } from './use-lab.ts'

type Filter = Category | 'outside' | 'all'
const FILTERS: readonly (readonly [Filter, string])[] = [
  ['prediction', 'Predicted'],
  ['calibration', 'Calibration'],
  ['analytic', 'Analytic'],
  ['illustration', 'Invented workload'],
  ['test', 'Tests'],
  ['outside', 'Outside tolerance'],
  ['all', 'All'],
]

function passes(filter: Filter, row: LabRow, results: RunResults): boolean {
  if (filter === 'outside')
    return hasTolerance(row) && resultOf(row, results).judgement?.inside === false
  return filter === 'all' || filter === row.category
}

function matches(row: LabRow, words: string): boolean {
  const { figure, source, network, clock, note, tag } = row
  const text = [figure, source, network, clock, note, provenanceLabel(tag)].join(' ').toLowerCase()
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word))
}

export function Figures({
  documents,
}: {
  readonly documents: readonly ScenarioDocument[]
}): ReactElement {
  const rows = useMemo(() => labRows(documents), [documents])
  const { results } = useProgress()
  const [words, setWords] = useState('')
  const [filter, setFilter] = useState<Filter>('prediction')
  const requests = useMemo(
    () => rows.filter(({ category }) => category === filter).flatMap(rowRequests),
    [rows, filter],
  )
  useAutoRun(requests, documents)
  const search = (text: string): void => {
    // A new search covers every category.
    if (words === '') setFilter('all')
    setWords(text)
  }
  const shown = rows.filter((row) => passes(filter, row, results) && matches(row, words.trim()))
  const save = (): void => {
    download('one-machine-lab.csv', tableCsv(shown.map((row) => tableRow(row, results))))
  }
  return (
    <>
      <p className="lab-lead">
        Each row compares a reference value with the simulation. Values marked “recalled” are quoted
        from memory and have not been checked against the source.
      </p>
      <div className="lab-filter">
        <div className="filters" role="group" aria-label="Show">
          {FILTERS.map(([id, label]) => (
            <Button
              key={label}
              look={id === filter ? 'solid' : 'line'}
              aria-pressed={id === filter}
              onClick={() => setFilter(id)}
            >
              {label}
            </Button>
          ))}
        </div>
        <label className="find">
          <span className="aside">Find a figure or a source</span>
          <input
            type="search"
            placeholder="Find a figure or a source"
            value={words}
            onChange={(event) => search(event.target.value)}
          />
        </label>
      </div>
      <RunBar label="Run these" requests={shown.flatMap(rowRequests)} documents={documents}>
        <Button look="line" onClick={save}>
          Download CSV
        </Button>
      </RunBar>
      {CATEGORY_IDS.map((id) => (
        <Section key={id} category={id} rows={shown} results={results} documents={documents} />
      ))}
      {shown.length === 0 ? (
        <p className="nothing">No figures match. Choose All or change the search.</p>
      ) : null}
    </>
  )
}

const HEAD = ['Figure', 'Reference', 'Simulated', 'Difference', 'Tolerance', 'Run'] as const

interface TableProps {
  readonly category: Category
  readonly rows: readonly LabRow[]
  readonly results: RunResults
  readonly documents: readonly ScenarioDocument[]
}

function Section({ category, rows, results, documents }: TableProps): ReactElement | null {
  const { title, about } = CATEGORIES[category]
  const members = rows.filter((row) => row.category === category)
  if (members.length === 0) return null
  return (
    <section className="paper" aria-label={title}>
      <header>
        <h2>
          {title} ({members.length})
        </h2>
        <p>{about}</p>
      </header>
      <table className="rows" {...ROLE.table}>
        <caption className="aside">{title}</caption>
        <thead {...ROLE.rows}>
          <tr {...ROLE.row}>
            {HEAD.map((word) => (
              <th key={word} scope="col" {...ROLE.head}>
                {word}
              </th>
            ))}
          </tr>
        </thead>
        <tbody {...ROLE.rows}>
          {members.map((row) => (
            <FigureRow key={row.id} row={row} results={results} documents={documents} />
          ))}
        </tbody>
      </table>
    </section>
  )
}
