/** Writes the values of scripts for a reader. Records hold a process as its number; here it gets its name. */

import { isolateDirection } from '../../base/text-direction.ts'
import { readValue, type Value } from './expression/syntax.ts'

/** Which numbers in a value are processes. */
export interface Shape {
  readonly isProcess: boolean
  /** For a list: its first items, and all others. */
  readonly items: readonly Shape[]
  readonly rest: Shape | null
}

export interface ScriptDisplay {
  /** Script number n is at index n - 1. `part` is its entry in the document. */
  readonly scripts: readonly {
    readonly identity: string
    readonly name: string
    readonly part: string
  }[]
  /** By `part.variable`. */
  readonly variables: Readonly<Record<string, Shape>>
  /** The fields of each message, in order. */
  readonly messages: Readonly<Record<string, readonly Shape[]>>
  /** Each `mark` is its fixed texts, with a value between each two. */
  readonly marks: readonly {
    readonly part: string
    readonly texts: readonly string[]
    readonly shapes: readonly Shape[]
  }[]
}

type MaybeShape = Shape | null | undefined

export const itemShape = (shape: MaybeShape, i: number): MaybeShape =>
  shape?.items[i] ?? shape?.rest

export class ValueWriter {
  private readonly display: ScriptDisplay
  private readonly parts: ReadonlyMap<string, string>

  constructor(display: ScriptDisplay = { scripts: [], variables: {}, messages: {}, marks: [] }) {
    this.display = display
    this.parts = new Map(display.scripts.map(({ identity, part }) => [identity, part]))
  }

  /** `process` is a full name, such as `P1.node#2` after a restart. */
  shapeOf(process: string, variable: string): MaybeShape {
    return this.display.variables[`${this.partOf(process)}.${variable}`]
  }

  value(value: Value, shape: MaybeShape): string {
    if (typeof value === 'string') return isolateDirection(value)
    if (typeof value === 'number')
      return (shape?.isProcess && this.display.scripts[value - 1]?.name) || String(value)
    const items = value.map((item, i) =>
      typeof item === 'string'
        ? isolateDirection(JSON.stringify(item))
        : this.value(item, itemShape(shape, i)),
    )
    return `[${items.join(',')}]`
  }

  /** A value as a record has it. Text that only looks like a number, such as `1.50`, stays as it is. */
  recorded(text: string, shape: MaybeShape): string {
    const value = readValue(text)
    return this.value(JSON.stringify(value) === text ? value : text, shape)
  }

  /** `label` is `NAME` or `NAME(1, [2,3], text)`. */
  message(label: string): string {
    const [, name = '', list] = /^([^(]+)\((.*)\)$/s.exec(label) ?? []
    if (list === undefined) return label
    const shapes = this.display.messages[name] ?? []
    const fields = list.split(', ')
    // A text may contain the separator.
    const isText = (field = '0'): boolean => typeof readValue(field) === 'string'
    for (let i = 0; shapes.length > 0 && fields.length > shapes.length && i < fields.length;)
      if (isText(fields[i]) && isText(fields[i + 1]))
        fields.splice(i, 2, `${fields[i]}, ${fields[i + 1]}`)
      else i++
    const isAligned = fields.length <= shapes.length
    return `${name}(${fields.map((each, i) => this.recorded(each, isAligned ? shapes[i] : null)).join(', ')})`
  }

  mark(process: string, label: string): string {
    const part = this.partOf(process)
    const readings = this.display.marks.flatMap(({ texts, shapes, ...mark }) => {
      const values = mark.part === part ? valuesBetween(texts, label) : null
      const shown = values?.map((value, i) => this.recorded(value, shapes[i]))
      return shown ? texts.map((text, i) => text + (shown[i] ?? '')).join('') : []
    })
    // If two marks could have written the label, only what both agree on is certain.
    return new Set(readings).size === 1 ? (readings[0] as string) : label
  }

  private partOf(process: string): string | undefined {
    return this.parts.get(process.replace(/#\d+/g, ''))
  }
}

function valuesBetween([first = '', ...rest]: readonly string[], label: string): string[] | null {
  if (!label.startsWith(first)) return null
  const values: string[] = []
  let from = first.length
  for (const [i, text] of rest.entries()) {
    const isLast = i === rest.length - 1
    const to = isLast ? label.length - text.length : label.indexOf(text, from)
    if (text === '' && !isLast) return null
    if (to < from || !label.startsWith(text, to)) return null
    values.push(label.slice(from, to))
    from = to + text.length
  }
  return from === label.length ? values : null
}
