/** The details of the selection: its facts and its causes. */

import type { ReactElement } from 'react'
import { faultMenu } from '../../analysis/faults/fault-menu.ts'
import { inspect } from '../../analysis/inspector/inspect.ts'
import type { Fact, Inspection } from '../../analysis/inspector/inspection.ts'
import { withDiagramNames } from '../../analysis/lesson/diagram-names.ts'
import { withMessageLabels } from '../../analysis/lesson/message-labels.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import type { Span } from '../../analysis/timeline/track.ts'
import { capital } from '../../analysis/wording/names.ts'
import { length, moment } from '../../analysis/wording/numbers.ts'
import { EntityType } from '../../trace/entities.ts'
import { NONE } from '../../trace/record.ts'
import { LookInsideAct } from '../act/look-inside-act.tsx'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import {
  type SelectedRun,
  useApp,
  useAppStore,
  useSelectedRun,
  useSelectHere,
} from '../store/context.ts'
import { Glyph } from '../theme/glyphs.tsx'
import { ByteStrip } from './byte-strip.tsx'
import { ComparedRunLabel } from './compared-run-label.tsx'
import { CostCard } from './cost-card.tsx'
import { Reasons } from './reasons.tsx'
import './inspector.css'

const FIRST_FACTS = 4

/** Machines and messages have the names that the picture gives them. */
function titleOf({ run, prefix, cursor }: SelectedRun, name: string): string {
  const model = lessonModelOf(run)
  const card = model?.cards.find(({ id }) => id === name && !name.includes('.'))
  const role = card && latest(card.roles, prefix)?.text
  if (role) return `${capital(role)} ${name}`
  const title = inspect({ ...run, prefix, time: cursor.time }, name)?.title
  return title ? withDiagramNames(model, run.trace.find(name), title) : `${name} is not in this run`
}

function timesOf({ run: { trace }, prefix, cursor }: SelectedRun, { at, end }: Span): Fact[] {
  if (at >= prefix) return []
  const from = trace.time(at)
  if (end === at) return [{ term: 'at', value: moment(from) }]
  const to = end < prefix ? trace.time(end) : cursor.time
  return [
    { term: 'from', value: moment(from) },
    { term: 'to', value: end < prefix ? moment(to) : 'still going on' },
    { term: end < prefix ? 'duration' : 'so far', value: length(to - from) },
  ]
}

export function Inspector({
  isFloating = false,
}: {
  readonly isFloating?: boolean
}): ReactElement | null {
  const { select, setPane } = useAppStore().getState()
  const selection = useApp((s) => s.selection)
  const bar = useApp((s) => s.selectedBar)
  const here = useSelectedRun()
  if (!selection || !here) return null
  const { run, prefix, cursor } = here
  const inspection = withMessageLabels(lessonModelOf(run), () =>
    inspect({ ...run, prefix, time: cursor.time }, selection.entity, selection.record),
  )
  const hasFaults = faultMenu({ ...run, prefix, time: cursor.time }, selection.entity) !== null
  return (
    <section className="inspector" aria-label="Inspector" data-floating={isFloating}>
      <header>
        <h2 aria-live="polite">{bar?.title ?? titleOf(here, selection.entity)}</h2>
        <ComparedRunLabel />
        {inspection?.badge && !bar ? <StateBadge badge={inspection.badge} /> : null}
        <Button
          look="icon"
          aria-label="Close the inspector"
          onClick={movingFocus(() => select(null))}
        >
          ×
        </Button>
      </header>
      {bar ? <Facts facts={timesOf(here, bar)} prefix={prefix} /> : null}
      {inspection ? (
        <>
          <Reasons model={lessonModelOf(run)} record={selection.record} />
          {bar ? null : <Facts facts={inspection.facts.slice(0, FIRST_FACTS)} prefix={prefix} />}
          {inspection.note && !bar ? <p className="inspect-note">{inspection.note}</p> : null}
          <button type="button" className="act" onClick={() => setPane('why')}>
            Why?
          </button>
          <LookInsideAct subject={selection} />
          {hasFaults ? <MenuButton look="line" subject={selection} /> : null}
          <Parts here={here} name={selection.entity} />
          <MoreFacts shown={bar ? 0 : FIRST_FACTS} inspection={inspection} prefix={prefix} />
          <CostCard costs={inspection.costs} />
        </>
      ) : null}
    </section>
  )
}

function StateBadge({ badge }: { readonly badge: NonNullable<Inspection['badge']> }): ReactElement {
  return (
    <span className={`badge ${badge.tone}`}>
      {badge.tone === 'loss' ? <Glyph name="e-drop" size={14} /> : null}
      {badge.tone === 'reply' ? <Glyph name="e-ok" size={14} /> : null}
      {badge.word}
    </span>
  )
}

function Facts({
  facts,
  prefix,
}: {
  readonly facts: readonly Fact[]
  readonly prefix: number
}): ReactElement {
  const newest = Math.max(-1, ...facts.map(({ since }) => since ?? -1))
  return (
    <dl className="kv">
      {facts.map(({ term, value, mono, since }) => (
        <div
          key={`${term} ${value}`}
          className={since === newest && since >= prefix - 12 ? 'changed' : ''}
        >
          <dt>{term}</dt>
          <dd className={mono ? 'mono' : ''}>{value}</dd>
        </div>
      ))}
    </dl>
  )
}

function MoreFacts({
  inspection: { facts, strip },
  prefix,
  shown,
}: {
  readonly shown: number
  readonly inspection: Inspection
  readonly prefix: number
}): ReactElement | null {
  const fields = strip?.fields.map(({ name, value, mono }) => ({ term: name, value, mono })) ?? []
  const rest = [...facts.slice(shown), ...fields]
  if (rest.length === 0) return null
  return (
    <details className="drawer">
      <summary>
        More facts <small>{rest.length}</small>
      </summary>
      {strip ? <ByteStrip strip={strip} /> : null}
      <Facts facts={rest} prefix={prefix} />
    </details>
  )
}

/** A machine's disks and the processes that it has had so far; of several with one name, the latest. */
function Parts({
  here,
  name,
}: {
  readonly here: SelectedRun
  readonly name: string
}): ReactElement | null {
  const select = useSelectHere()
  const { trace, setup } = here.run
  const host = setup.hosts.find((each) => each.name === name)
  if (!host) return null
  const processes = trace
    .childrenOf(host.entity)
    .filter((each) => trace.typeOf(each) === EntityType.process)
    .filter((each) => (trace.recordsOf(each)[0] ?? NONE) <= here.prefix)
  const parts = new Map(
    [...processes, ...(host.disks ?? []).map(({ entity }) => entity)].map((each) => [
      trace.localName(each).split('#')[0],
      trace.nameOf(each),
    ]),
  )
  if (parts.size === 0) return null
  return (
    <details className="drawer">
      <summary>
        Processes and disks <small>{parts.size}</small>
      </summary>
      <div className="acts targets">
        {[...parts].map(([label, entity]) => (
          <button key={entity} type="button" className="act" onClick={() => select({ entity })}>
            {label}
          </button>
        ))}
      </div>
    </details>
  )
}
