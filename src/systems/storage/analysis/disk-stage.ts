/** On the stage, each disk opens the menu of its block, and shows a fault that awaits its next write. */
import type { Chip, EntityId, Lesson, RecordIndex } from '../../../analysis/api.ts'
import { hostName, isRunByHand } from '../../../analysis/api.ts'

const NARROW_DISK = 250
const ARRANGED: Readonly<Record<string, string>> = { interrupt: 'crash', tear: 'tear' }

/** Returns whether a fault is ever arranged for the disk. */
function describeArranged(lesson: Lesson, disk: EntityId, lane: string): boolean {
  const { trace, inputs } = lesson
  const faults = (inputs?.interventions ?? []).filter(({ action }) => action in ARRANGED)
  const awaited = new Map<string, RecordIndex>()
  const isArranged = faults.some(({ target }) => target === trace.nameOf(disk))
  if (!isArranged) return false
  for (const record of lesson.records('intervention', 'crash', 'blockTorn')) {
    if (record.type === 'intervention') {
      // The record does not name its target, but the faults of one instant keep their order.
      const i = faults.findIndex(
        ({ action, time }) => action === record.action && time === record.time,
      )
      if (i >= 0 && faults.splice(i, 1)[0]?.target === trace.nameOf(disk))
        awaited.set(record.action, record.index)
    }
    for (const [action, at] of awaited)
      if ([record.cause, record.because].includes(at)) awaited.delete(action)
    const chips = [...awaited.keys()].map(
      (each): Chip => ({ text: ARRANGED[each] ?? each, tone: 'loss' }),
    )
    lesson.row(record, hostName(trace, disk), `${lane} fault`, chips, {
      durable: true,
      stageOnly: true,
    })
  }
  return true
}

export function describeDiskStage(lesson: Lesson, lanes: ReadonlyMap<EntityId, string>): void {
  const { trace, setup } = lesson
  if (!setup.stage) return
  const blocks = lesson.records('blockNamed').map(({ entity }) => entity)
  const machines = setup.stage.machines.map((set) => {
    const [disk, lane] = [...lanes].find(([, name]) => name.toLowerCase() === set.part) ?? []
    const block = blocks.find((each) => trace.parentOf(each) === disk)
    if (block === undefined || disk === undefined || !lane) return set
    const hasRow = describeArranged(lesson, disk, lane) || isRunByHand(lesson)
    const outside = [...(set.outside ?? []), { state: `${lane} fault`, label: 'next write:' }]
    return { ...set, ...(hasRow && { outside }), entity: trace.nameOf(block) }
  })
  // On a phone, the disks stand side by side below their server, so that both copies are in view.
  const narrow = machines.map((set) =>
    set.part && set.at ? { ...set, width: NARROW_DISK, at: set.at.map(([x = 0]) => [x, 1]) } : set,
  )
  lesson.stage({ ...setup.stage, machines, narrow }, { overrides: true })
}
