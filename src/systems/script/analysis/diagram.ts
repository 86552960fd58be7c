/** Draws what scripts post, mark, save and show. */

import {
  type EntityId,
  EntityType,
  type Lesson,
  type LessonRecord,
  parseLabel,
} from '../../../analysis/api.ts'
import { splitLocalLanes } from '../../../analysis/lesson/defaults.ts'
import { readValue } from '../../../simulation/trace/expression/syntax.ts'
import { itemShape, ValueWriter } from '../../../simulation/trace/script-display.ts'

export function describeLesson(lesson: Lesson): void {
  splitLocalLanes(lesson)
  const writer = new ValueWriter(lesson.setup.scripts)
  describeMessages(lesson, writer)
  describeVariables(lesson, writer)
  describeSaved(lesson, writer)
  for (const record of lesson.records('scriptMarked'))
    lesson.mark(
      record,
      record.entity,
      writer.mark(lesson.trace.nameOf(record.entity), record.label),
    )
  for (const record of lesson.records('scriptFailed'))
    lesson.mark(record, record.entity, 'script error', 'loss')
}

function describeMessages(lesson: Lesson, writer: ValueWriter): void {
  const posted = new Map(lesson.records('messagePosted').map((record) => [record.entity, record]))
  lesson.nameMessages(({ exchange }) => {
    const label = posted.get(exchange)?.message
    return label && parseLabel(writer.message(label))
  })
  for (const { entity, index, recipient: to, message } of lesson.records('messageTaken')) {
    lesson.taken(index, entity, to)
    const sent = posted.get(entity)
    const from = lesson.trace.parentOf(entity)
    // A message within one machine has no frame.
    if (!sent || lesson.trace.parentOf(from) !== lesson.trace.parentOf(to)) continue
    lesson.node(from)
    lesson.node(to)
    lesson.message(sent, from, [{ to, at: index }], parseLabel(writer.message(message)))
  }
}

/** Rows of a machine with several processes say whose they are. */
function rowLabel({ trace, setup }: Lesson, process: EntityId, label: string): string {
  const host = setup.hosts.find(({ entity }) => entity === trace.within(process, EntityType.host))
  const isShared = (host?.processes.length ?? 0) > 1
  return isShared ? `${trace.localName(process).replace(/#\d+$/, '')}.${label}` : label
}

function describeVariables(lesson: Lesson, writer: ValueWriter): void {
  lesson.omit('variables', 'script variables')
  const chosen = new Map<EntityId, Set<string>>()
  for (const { entity, display, label } of lesson.records('scriptShows'))
    chosen.set(entity, (chosen.get(entity) ?? new Set()).add(`${display} ${label}`))
  const bars = new Map<EntityId, LessonRecord<'change:value' | 'change:text'>>()
  // Rows stand in the order of their first change, unless the author lists them.
  const place = ({ entity, name }: LessonRecord): number =>
    [...(chosen.get(lesson.trace.parentOf(entity)) ?? [])].indexOf(`row ${name}`)
  const changes = lesson.records('change:value', 'change:text')
  for (const record of changes.toSorted((a, b) => place(a) - place(b))) {
    const { name } = record
    const text = String(record.after)
    const process = lesson.trace.parentOf(record.entity)
    const shown = chosen.get(process)
    const shape = writer.shapeOf(lesson.trace.nameOf(process), name)
    const written = writer.recorded(text, shape)
    if (!shown || shown.has(`row ${name}`)) {
      const value = readValue(text)
      const chips =
        typeof value === 'object'
          ? value.map((item, i) => writer.value(item, itemShape(shape, i)))
          : [written]
      lesson.row(record, process, rowLabel(lesson, process, name), chips)
    }
    if (!shown?.has(`status ${name}`)) continue
    const isBar = shown.has(`bar ${text}`)
    lesson.status(record, process, written, isBar ? 'strong' : 'plain')
    const open = bars.get(process)
    if (open) lesson.span(open, record, process, String(open.after))
    if (isBar) bars.set(process, record)
    else bars.delete(process)
  }
  for (const [process, open] of bars) lesson.span(open, undefined, process, String(open.after))
}

function describeSaved(lesson: Lesson, writer: ValueWriter): void {
  const rows = new Map<string, Map<string, string>>()
  for (const record of lesson.records('variableSaved')) {
    const label = rowLabel(lesson, record.entity, 'saved')
    const key = `${record.host} ${label}`
    const row = rows.get(key) ?? new Map<string, string>()
    const [name = ''] = record.assignment.split(' ')
    const shape = writer.shapeOf(lesson.trace.nameOf(record.entity), name)
    const value = writer.recorded(record.assignment.slice(`${name} = `.length), shape)
    rows.set(key, row.set(name, `${name} = ${value}`))
    lesson.row(record, record.entity, label, [...row.values()], { durable: true })
  }
}
