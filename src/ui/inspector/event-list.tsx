/** The records around the cursor as sentences. Choosing one moves the cursor there. */
import { type KeyboardEvent, type ReactElement, useEffect, useId } from 'react'
import { withMessageLabels } from '../../analysis/lesson/message-labels.ts'
import { recordText } from '../../analysis/wording/describe-record.ts'
import { moment } from '../../analysis/wording/numbers.ts'
import { CHANGE, fieldInfo } from '../../trace/fields.ts'
import { kindInfo } from '../../trace/kinds.ts'
import { LAYERS, type Layer, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { useApp, useAppStore, useSettledCursor } from '../store/context.ts'
import './inspector.css'

const AROUND = 25
/** The most records to look at, so that a stretch without any of the layer does not hold up the page. */
const FAR = 20_000
const KEYS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 10,
  PageUp: -10,
}

function depthOf(trace: Trace, index: RecordIndex): number {
  const kind = trace.kind(index)
  const info = kind >= CHANGE ? fieldInfo(kind - CHANGE) : kindInfo(kind)
  return LAYERS.indexOf(info?.layer ?? 'signal')
}

function gather(trace: Trace, start: number, by: 1 | -1, layer: Layer): RecordIndex[] {
  const found: RecordIndex[] = []
  const isNear = (i: number): boolean => i >= 0 && i < trace.length && Math.abs(i - start) < FAR
  for (let i = start; isNear(i) && found.length < AROUND; i += by)
    if (depthOf(trace, i) <= LAYERS.indexOf(layer)) found.push(i)
  return found
}

export function EventList(): ReactElement | null {
  const { getState } = useAppStore()
  const id = useId()
  const run = useApp((s) => s.run)
  const layer = useApp((s) => s.layer)
  const hiddenFrom = useApp((s) => s.hiddenFrom) ?? Number.POSITIVE_INFINITY
  const cursor = useSettledCursor(1000)
  const prefix = run?.trace.prefix(cursor) ?? 0
  const past = run ? gather(run.trace, prefix - 1, -1, layer).reverse() : []
  const current = past.at(-1)
  useEffect(() => {
    const line = document.getElementById(`${id}${current}`)
    const list = line?.parentElement
    list?.scrollTo({ top: (line?.offsetTop ?? 0) - list.clientHeight / 2 })
  }, [id, current])
  if (!run) return null
  const { trace } = run
  const ahead = gather(trace, prefix, 1, layer).filter((i) => trace.time(i) <= hiddenFrom)
  const records = [...past, ...ahead]
  const go = (record: RecordIndex | undefined): void => {
    if (record === undefined) return
    getState().seek(trace.cursorAfter(record))
    getState().select({ entity: trace.nameOf(trace.entity(record)), record })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = KEYS[event.key]
    if (by === undefined && event.key !== 'Enter') return
    event.preventDefault()
    if (by === undefined) getState().setPane('story')
    else go(records[Math.max(0, Math.min(records.length - 1, past.length - 1 + by))])
  }
  const option = (record: RecordIndex): ReactElement => (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the list handles the keys
    <div
      key={record}
      id={`${id}${record}`}
      role="option"
      tabIndex={-1}
      aria-selected={record === current}
      onClick={() => go(record)}
    >
      <time>{moment(trace.time(record))}</time> {recordText(run, record)}
    </div>
  )
  return (
    <>
      <label className="switch">
        Down to the layer
        <select value={layer} onChange={({ target }) => getState().setLayer(target.value as Layer)}>
          {LAYERS.map((each) => (
            <option key={each}>{each}</option>
          ))}
        </select>
      </label>
      <div
        role="listbox"
        aria-label="Events"
        tabIndex={0}
        className="event-list"
        onKeyDown={onKeyDown}
        aria-activedescendant={current === undefined ? undefined : `${id}${current}`}
      >
        {withMessageLabels(lessonModelOf(run), () => records.map(option))}
      </div>
    </>
  )
}
