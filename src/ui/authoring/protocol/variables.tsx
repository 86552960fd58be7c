/** The nodes' variables at the cursor, above the picture. Each value leads to its previous change. */
import { type ReactElement, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { callWords, currentHandler, isDownAt } from '../../../analysis/protocol/code-trace.ts'
import { type Handler, lastChange, lastRecordOf } from '../../../analysis/protocol/handlers.ts'
import { type VariableTable, variableTables } from '../../../analysis/protocol/variable-table.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import type { Evidence } from '../../../simulation/trace/dependencies.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import type { AppState } from '../../store/app-state.ts'
import { explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { jump } from '../../store/playback/lesson-playback.ts'
import { useShownRun } from './shown-run.ts'
import { Elements, Heading, Value } from './variable-cells.tsx'
import './variables.css'

/** The width of a character, as a share of the type size, and the characters that a node's name takes. */
const CHARACTER = 0.61
const NAME_ROOM = 10

function evidenceHere(state: AppState): Evidence | undefined {
  const witness = isAtResult(state) ? explanationHere(state)?.witness : undefined
  return state.run?.trace.notes?.dependencies?.evidence.get(witness ?? -1)
}

export function Variables(): ReactElement {
  const run = useShownRun()
  const cursor = useSettledCursor()
  const names = useApp((s) => explanationHere(s)?.steps[0]?.picture.variables)
  const isAtEnd = useApp((s) => isAtResult(s) && explanationHere(s)?.steps.at(-1)?.isAtEnd === true)
  const [isWhole, setWhole] = useState(false)
  const [fitting, setFitting] = useState(80)
  const box = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const element = box.current as HTMLElement
    const size = (): number => Number.parseFloat(getComputedStyle(element).fontSize)
    const observer = new ResizeObserver(() =>
      setFitting(Math.floor(element.clientWidth / (CHARACTER * size())) - NAME_ROOM),
    )
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  const trace = run?.trace
  const prefix = trace?.prefix(cursor) ?? 0
  const current = trace && !isAtEnd ? currentHandler(trace, prefix) : undefined
  const room = isWhole ? Number.POSITIVE_INFINITY : fitting
  const { tables = [], hidden = 0 } =
    useMemo(
      () => (trace ? variableTables(trace, { prefix, current, names, room }) : undefined),
      [trace, prefix, current, names, room],
    ) ?? {}
  // The author's cards show the state already.
  const isFolded = run?.setup.protocol?.hasCards === true && !isWhole
  const more = hidden > 0 && !isFolded ? count(hidden, 'more variable') : 'All variables'
  return (
    <section className="variables" aria-label="State of the nodes" ref={box} translate="no">
      <div className="variable-tables">
        {trace && !isFolded
          ? tables.map((table) => (
              <Table key={table.hosts[0]} {...{ table, trace, prefix, current }} />
            ))
          : null}
      </div>
      <div className="variables-foot">
        <code>{trace && current ? callWords(trace, current) : ''}</code>
        <button type="button" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? 'Show less ▴' : `${more} ▾`}
        </button>
      </div>
    </section>
  )
}

interface TableProps {
  readonly table: VariableTable
  readonly trace: Trace
  readonly prefix: number
  readonly current: Handler | undefined
}

function Table({ table: { hosts, columns }, ...rest }: TableProps): ReactElement {
  return (
    <table>
      <thead>
        <tr>
          <td />
          {columns.map((column) => (
            <Heading key={column.name} column={column} />
          ))}
        </tr>
      </thead>
      <tbody>
        {hosts.map((host, row) => (
          <Row key={host} table={{ hosts, columns }} row={row} {...rest} />
        ))}
      </tbody>
    </table>
  )
}

function Row({
  table,
  row,
  trace,
  prefix,
  current,
}: TableProps & { readonly row: number }): ReactElement {
  const store = useAppStore()
  const evidence = useApp(evidenceHere)
  const host = table.hosts[row] as number
  const node = trace.nameOf(host)
  const isDown = isDownAt(trace, host, prefix)
  const goBack = (name: string): void => {
    const change = lastChange(trace, host, name, current?.at ?? prefix)
    if (change) jump(store, trace.cursorAfter(lastRecordOf(trace, change)))
    else store.getState().notify({ sentence: `${node}’s ${name} has no earlier change.` })
  }
  const select = (): void => store.getState().select({ entity: node })
  return (
    <tr data-current={current?.host === host} data-down={isDown}>
      <th scope="row">
        <button type="button" onClick={select}>
          {node}
          {isDown ? <small> crashed</small> : null}
        </button>
      </th>
      {table.columns.map(({ name, cells, texts, lists }) => {
        const cell = cells[row]
        const isRead = evidence?.variables.some(
          (each) => each.isRead && each.host === host && each.name === name,
        )
        const words = `${node}’s ${name} is ${cell?.value}${cell?.before ? `, and was ${cell.before}` : ''}. Go to its previous change.`
        return (
          <td key={name} data-read={isRead}>
            {cell && (
              <button type="button" title={words} onClick={() => goBack(name)}>
                {lists ? (
                  <Elements lists={lists} row={row} />
                ) : (
                  <Value cell={cell} text={texts[row]} />
                )}
              </button>
            )}
          </td>
        )
      })}
    </tr>
  )
}
