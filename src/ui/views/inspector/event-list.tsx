/** The picture's events around the cursor as sentences, or on request the records. Choosing one moves the cursor there. */
import { type KeyboardEvent, type ReactElement, useEffect, useId, useState } from 'react'
import { listedEventsOf } from '../../../analysis/lesson/listed-events.ts'
import { withMessageLabels } from '../../../analysis/lesson/message-labels.ts'
import { recordText } from '../../../analysis/wording/describe-record.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { countWhile } from '../../../base/search.ts'
import { CHANGE, fieldInfo } from '../../../simulation/trace/fields.ts'
import { kindInfo } from '../../../simulation/trace/kinds.ts'
import { LAYERS, type Layer, type RecordIndex } from '../../../simulation/trace/record.ts'
import type { Trace } from '../../../simulation/trace/trace.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { useLessonModel } from '../../drawing/picture/use-lesson-model.ts'
import { lessonFaults } from '../../store/changes/faults.ts'
import { useApp, useAppStore, useSettledCursor } from '../../store/context.ts'
import { isAsking } from '../../store/story/questions.ts'
import { RunNote } from './compared-run-label.tsx'
import './inspector.css'

/** The choice above all layers. */
const PICTURE = 'picture'
/** A link or a step that names another layer than this asks for the records. */
const USUAL_LAYER: Layer = 'message'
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
  const isCompared = useApp((s) => s.other !== null)
  const layer = useApp((s) => s.layer)
  const hiddenFrom = useApp((s) => s.hiddenFrom) ?? Number.POSITIVE_INFINITY
  const cursor = useSettledCursor(1000)
  const prefix = run?.trace.prefix(cursor) ?? 0
  const isWithheld = useApp(isAsking)
  const [wantsRecords, setWantsRecords] = useState(false)
  const showsRecords = wantsRecords || layer !== USUAL_LAYER
  const model = useLessonModel(run, lessonModelOf(run)?.since)
  const events = model && !showsRecords ? listedEventsOf(model) : []
  const happened = countWhile(events, ({ at }) => at < prefix)
  const near = events.slice(Math.max(0, happened - AROUND), happened + AROUND)
  const around =
    run && showsRecords
      ? [
          ...gather(run.trace, prefix - 1, -1, layer).reverse(),
          ...gather(run.trace, prefix, 1, layer),
        ]
      : near.map(({ at }) => at)
  const past = around.filter((at) => at < prefix)
  const current = past.at(-1)
  useEffect(() => {
    const line = document.getElementById(`${id}${current}`)
    const list = line?.parentElement
    list?.scrollTo({ top: (line?.offsetTop ?? 0) - list.clientHeight / 2 })
  }, [id, current])
  if (!run) return null
  const { trace } = run
  // Later records of a question's own instant may hold its answer.
  const isKnown = (at: RecordIndex): boolean =>
    trace.time(at) < hiddenFrom && !(isWithheld && hiddenFrom === Number.POSITIVE_INFINITY)
  const records = around.filter((at) => at < prefix || isKnown(at))
  const described = { ...run, lessonFaults: lessonFaults(getState()) }
  const textOf = (record: RecordIndex): string =>
    near.find(({ at }) => at === record)?.text ?? recordText(described, record)
  const choose = (choice: string): void => {
    setWantsRecords(choice !== PICTURE)
    getState().setLayer(choice === PICTURE ? USUAL_LAYER : (choice as Layer))
  }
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
      <time>{moment(trace.time(record))}</time> {textOf(record)}
    </div>
  )
  return (
    <>
      {isCompared ? <p className="inspect-note">This is about the first run.</p> : <RunNote />}
      <label className="switch">
        Show
        <select
          value={showsRecords ? layer : PICTURE}
          onChange={({ target }) => choose(target.value)}
        >
          <option value={PICTURE}>The picture’s events</option>
          {LAYERS.map((each, i) => (
            <option key={each} value={each}>
              {capital(each)}s{i > 0 ? ' and above' : ''}
            </option>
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
        {withMessageLabels(model, () => records.map(option))}
      </div>
    </>
  )
}
