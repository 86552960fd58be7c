/** The operations in the menu of a process. */
import type { ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { offersOf } from '../../../simulation/trace/calls.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { current } from '../../drawing/picture/machines/card-view.ts'
import { useAppStore } from '../../store/context.ts'
import { mayUse } from '../../store/scenario.ts'
import { ask } from './asking.ts'
import { Operations } from './operations.tsx'

interface ListedProcess {
  readonly name: string
  readonly machine: string
  readonly entity: string
}

export const processesWithOperations = (
  { cards, trace }: LessonModel,
  prefix: number,
): ListedProcess[] =>
  cards.flatMap(({ name: machine, chips, offered = [] }) =>
    current(chips?.all, prefix)
      .filter(({ text }) =>
        latest(offered, prefix)?.names.some((name) => name.endsWith(` ${text}`)),
      )
      .map(({ text, entity }) => ({ name: text, machine, entity: trace.nameOf(entity) }))
      .sort((a, b) => a.name.localeCompare(b.name)),
  )

interface Props {
  readonly machine: string
  /** The machine itself, or one of its processes. */
  readonly entity: string
  readonly time: number
}

/** A process that has no operations of its own is offered those of its machine. */
export function OwnOperations({ machine, entity, time }: Props): ReactElement {
  const store = useAppStore()
  const state = store.getState()
  const model = lessonModelOf(state.run)
  const offered = model?.cards.find(({ id }) => id === machine)?.offered ?? []
  const names = latest(offered, model?.trace.prefix({ time, ordinal: -1 }) ?? 0)?.names ?? []
  const process = entity.slice(machine.length + 1).replace(/#\d+$/, '')
  const offers = offersOf(state.run?.setup.offers, machine).filter(({ name }) =>
    names.includes(`${name} ${process}`),
  )
  if (offers.length === 0 || !mayUse(state, 'call')) return <Operations {...{ machine, time }} />
  return (
    <div className="acts operations">
      {offers.map((offer) => (
        <button
          key={offer.name}
          type="button"
          className="act"
          onClick={() => ask(store, machine, offer, [process], time)}
        >
          {offer.label}
        </button>
      ))}
    </div>
  )
}
