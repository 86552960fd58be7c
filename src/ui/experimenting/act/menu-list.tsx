/** The machines and messages as a list, which leads to their menus without a pointer. */

import type { ReactElement } from 'react'
import { faultMenu, type Place, shownName } from '../../../analysis/faults/fault-menu.ts'
import { diskMenu, namedBlocks } from '../../../analysis/faults/fault-menu-disks.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import { FRAME_ACTIONS } from '../../../many-runs/search/results/challenge.ts'
import type { Mark } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { challengeHere, mayUse } from '../../store/scenario.ts'
import { CountList } from './count-menu.tsx'
import { permittedFaults } from './faults.tsx'
import { processesWithOperations } from './process-operations.tsx'
import { allMessages, MOST_MESSAGES, shownMessages } from './shown-messages.ts'

interface Props {
  readonly place: Place
  readonly model: LessonModel
  onChoose(subject: Mark): void
}

export function MenuList({ place, model, onChoose }: Props): ReactElement {
  const state = useAppStore().getState()
  const challenge = challengeHere(state)
  const hosts = place.setup.hosts.filter(
    ({ name }) => !challenge || permittedFaults(state, faultMenu(place, name)?.choices).length > 0,
  )
  const blocks = challenge && mayUse(state, 'decay') ? namedBlocks(place) : []
  const mayStrike = FRAME_ACTIONS.some((action) => mayUse(state, action))
  const [picture] = mayStrike ? withCauses(state, pictureRuns(state)) : []
  // A challenge is about the whole run, whereas a lesson must not give away what comes next.
  const all = challenge && mayStrike ? allMessages(model) : null
  const messages = all ?? (picture ? shownMessages(picture) : [])
  const isPartial = mayStrike && !all && (!!challenge || messages.length === MOST_MESSAGES)
  const processes = mayUse(state, 'call') ? processesWithOperations(model, place.prefix) : []
  const item = (label: string, note: string | undefined, mark: Mark): ReactElement => (
    <button
      type="button"
      key={`${mark.entity} ${mark.record}`}
      className="act"
      data-entity={mark.entity}
      onClick={() => onChoose(mark)}
    >
      {label} <small>{note}</small>
    </button>
  )
  return (
    <>
      <div className="acts" role="group" aria-label="Machines">
        {hosts.map(({ name, entity, roleLabel }) => {
          const roles = model.cards.find((card) => card.host === entity)?.roles ?? []
          const role = latest(roles, place.prefix)?.text ?? roleLabel
          return item(shownName(place, name), role, { entity: name })
        })}
        {model.stage?.machines.map(({ names, part = '', entity }) =>
          entity ? item(capital(part), `of ${names[0]}`, { entity }) : null,
        )}
        {blocks.map((block) =>
          item(diskMenu(place, block).title, undefined, { entity: place.trace.nameOf(block) }),
        )}
      </div>
      <CountList model={model} />
      {processes.length > 0 ? (
        <div className="acts menu-section" role="group" aria-label="Processes">
          {processes.map(({ name, machine, entity }) => item(name, `on ${machine}`, { entity }))}
        </div>
      ) : null}
      <div className="acts menu-section" role="group" aria-label="Messages">
        {isPartial ? (
          <p>Only recent messages are listed. Move through the run for others.</p>
        ) : null}
        {messages.map(({ label, time, loss, ...mark }) =>
          item(label, challenge && loss ? `${moment(time)}, ${loss}` : moment(time), mark),
        )}
      </div>
    </>
  )
}
