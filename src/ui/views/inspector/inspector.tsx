/** The details of the selection: its facts and its causes. */

import type { ReactElement } from 'react'
import { faultMenu } from '../../../analysis/faults/fault-menu.ts'
import type { Fact, Inspection } from '../../../analysis/inspector/inspection.ts'
import { type Details, selectionDetails } from '../../../analysis/inspector/selection-details.ts'
import { stageOf } from '../../../analysis/lesson/subject.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { Glyph } from '../../drawing/theme/glyphs.tsx'
import { LookInsideAct } from '../../experimenting/act/look-inside-act.tsx'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { useApp, useAppStore, useSelectHere } from '../../store/context.ts'
import { isInSecondRunOfStep } from '../../store/pictures/selected-run.ts'
import { type SelectedRun, useSelectedRun } from '../../store/pictures/use-selected-run.ts'
import { isAsking } from '../../store/story/questions.ts'
import { ByteStrip } from './byte-strip.tsx'
import { ComparedRunLabel, RunNote } from './compared-run-label.tsx'
import { CostCard } from './cost-card.tsx'
import { Reasons } from './reasons.tsx'
import { WhyButton } from './why-button.tsx'
import './inspector.css'

export function Inspector({
  isFloating = false,
}: {
  readonly isFloating?: boolean
}): ReactElement | null {
  const state = useAppStore().getState()
  const { select } = state
  const isWithheld = useApp(isAsking)
  const selection = useApp((s) => s.selection)
  const bar = useApp((s) => s.selectedBar)
  const here = useSelectedRun()
  const selectHere = useSelectHere()
  if (!selection || !here) return null
  const { run, prefix, cursor, step } = here
  const model = lessonModelOf(run)
  const now = { ...run, prefix, time: cursor.time }
  const isOnCard = !model || !stageOf(model, step.show)
  const details = selectionDetails(model, now, { ...selection, bar, isOnCard })
  // A step may draw no machines, so a bar leads to its own.
  const owner = run.setup.hosts.find(({ name }) => details?.title.startsWith(`${name}: `))?.name
  const hasFaults =
    !isInSecondRunOfStep(state, selection) && faultMenu(now, selection.entity) !== null
  return (
    <section className="inspector" aria-label="Inspector" data-floating={isFloating}>
      <header>
        <h2 aria-live="polite">{details?.title ?? `${selection.entity} is not in this run`}</h2>
        <ComparedRunLabel />
        {details?.badge ? <StateBadge badge={details.badge} /> : null}
        <Button
          look="icon"
          aria-label="Close the inspector"
          onClick={movingFocus(() => select(null))}
        >
          ×
        </Button>
      </header>
      {details ? (
        <>
          <RunNote comparedRun={selection.comparedRun ?? 1} />
          <Facts facts={details.facts} prefix={prefix} />
          {details.note ? <p className="inspect-note">{details.note}</p> : null}
          {isWithheld ? null : <Reasons model={model} record={selection.record} prefix={prefix} />}
          <WhyButton key={`${selection.entity} ${selection.record}`} selection={selection} />
          <LookInsideAct subject={selection} />
          {hasFaults ? <MenuButton look="line" subject={selection} /> : null}
          {owner ? (
            <button
              type="button"
              className="act"
              onClick={movingFocus(() => selectHere({ entity: owner }))}
            >
              Details of {owner}
            </button>
          ) : null}
          <Parts here={here} name={selection.entity} />
          {isWithheld && bar ? null : <MoreFacts details={details} prefix={prefix} />}
          <CostCard costs={details.costs} />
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
  details: { more, strip },
  prefix,
}: {
  readonly details: Details
  readonly prefix: number
}): ReactElement | null {
  const fields = strip?.fields.map(({ name, value, mono }) => ({ term: name, value, mono })) ?? []
  const rest = [...more, ...fields]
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
