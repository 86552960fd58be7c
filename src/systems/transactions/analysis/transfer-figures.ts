/** The figures of a transfer: where its values are, and the states that a crash can leave. */
import type { Chip, FigureSource, Graph, Lesson } from '../../../analysis/api.ts'
import { DiskHistory } from '../../storage/analysis/disk-history.ts'

/** The model calls the third item `log`, which a student would confuse with the journal. */
export const ITEMS = ['debit', 'credit', 'history', 'receipt', 'index', 'counter']
export const nameOf = (item: number): string => ['X', 'Y'][item] ?? ITEMS[item] ?? ''

export type Store = 'Memory' | 'Cache' | 'Journal' | 'Disk'
export type Value = 'old' | 'new' | 'corrupt' | 'lost'
/** What a store holds from a record on, by item. */
export interface Contents {
  readonly index: number
  readonly store: Store
  readonly values: ReadonlyMap<number, Value>
}
/** An item's number, or the damage. */
export type ValueText = (item: number, value: Value) => string

export function cellOf(text: string, value: Value, store: Store): Exclude<Chip, string> {
  if (value === 'old') return { text, tone: 'plain' }
  if (value !== 'new') return { text, tone: 'loss' }
  return { text, tone: store === 'Disk' || store === 'Journal' ? 'strong' : 'pending' }
}

export function sumOf(values: Contents['values'], text: ValueText): Exclude<Chip, string> {
  const sum = (of: (item: number) => Value) => Number(text(0, of(0))) + Number(text(1, of(1)))
  const found = sum((item) => values.get(item) ?? 'old')
  return {
    text: Number.isNaN(found) ? '?' : `$${found}`,
    tone: found === sum(() => 'old') ? 'plain' : 'loss',
  }
}

function storesFigure(
  changes: readonly Contents[],
  items: number[],
  text: ValueText,
): FigureSource {
  const stores = (['Memory', 'Cache', 'Journal', 'Disk'] as const).filter((store) =>
    changes.some((change) => change.store === store && change.values.size > 0),
  )
  const firstDurable = stores.findIndex((store) => store === 'Journal' || store === 'Disk')
  return ({ past }) => {
    const held = new Map(
      [...changes.slice(0, 1), ...past(changes)].map(({ store, values }) => [store, values]),
    )
    const cell = (item: number, store: Store): Chip => {
      const value = held.get(store)?.get(item)
      return value ? cellOf(text(item, value), value, store) : ''
    }
    const sum = sumOf(held.get('Disk') ?? new Map(), text)
    return {
      type: 'slots',
      title: 'At the file server',
      columns: stores.map((store) => (store === 'Disk' ? 'Files' : store)),
      rows: [
        ...items.map((item) => ({
          label: nameOf(item),
          cells: stores.map((store) => cell(item, store)),
        })),
        {
          label: 'X + Y',
          cells: stores.map((store) => (store === 'Disk' ? sum : null)),
          captions:
            firstDurable < 0
              ? []
              : [{ from: firstDurable, to: stores.length - 1, label: 'on disk' }],
        },
      ],
    }
  }
}

function historyFigure(
  changes: readonly Contents[],
  items: number[],
  text: ValueText,
): FigureSource {
  const history = new DiskHistory()
  let last: Contents['values'] | undefined
  for (const { index, store, values } of changes) {
    if (store !== 'Disk') continue
    const changed = items.find((item) => last && last.get(item) !== values.get(item))
    if (changed !== undefined)
      history.addRow(index, values.get(changed) === 'new' ? `write ${ITEMS[changed]}` : 'damage')
    for (const [item, value] of values)
      history.set(index, nameOf(item), cellOf(text(item, value), value, store))
    history.set(index, 'X + Y', sumOf(values, text))
    last = values
  }
  return history.figure('The disk after each write', [...items.map(nameOf), 'X + Y'])
}

/** Every subset of the first three writes, as a bit mask, and the path that this run takes through them. */
function statesFigure(
  changes: readonly Contents[],
  allItems: number[],
  text: ValueText,
  shown: 'all' | 'visited',
): FigureSource {
  const items = allItems.slice(0, 3)
  const writesOf = (state: number) => items.filter((item) => state & (1 << item))
  const states = Array.from({ length: 1 << items.length }, (_, state) => state)
  return ({ past }) => {
    const path = [{ state: 0, label: '' }]
    for (const { store, values } of past(changes)) {
      if (store !== 'Disk' && store !== 'Journal') continue
      // Recovery redoes the journal, so a write counts as soon as it is there.
      const before = path.at(-1)?.state ?? 0
      const state = items.reduce(
        (mask, item) => mask | (values.get(item) === 'new' ? 1 << item : 0),
        before,
      )
      if (state !== before) path.push({ state, label: store === 'Journal' ? 'journal write' : '' })
    }
    const node = (state: number): Graph['nodes'][number] => {
      const writes = writesOf(state)
      const peers = states.filter((other) => writesOf(other).length === writes.length)
      const whole = state === 0 ? 'before' : writes.length === items.length ? 'after' : ''
      return {
        id: `${state}`,
        label: whole || writes.map((item) => ITEMS[item]).join(' + '),
        note: sumOf(new Map(writes.map((item) => [item, 'new'])), text).text,
        tone: !path.some((each) => each.state === state) ? 'muted' : whole ? 'strong' : 'loss',
        at: [shown === 'all' ? peers.indexOf(state) - (peers.length - 1) / 2 : 0, writes.length],
      }
    }
    return {
      type: 'graph',
      title:
        shown === 'all'
          ? 'Every subset of the writes; arrows show this run'
          : 'Possible states after recovery',
      nodes: (shown === 'all' ? states : path.map(({ state }) => state)).map(node),
      edges: path
        .slice(1)
        .map(({ state, label }, i) => ({ from: `${path[i]?.state}`, to: `${state}`, label })),
    }
  }
}

/** The states from left to right, to fit under the stage. Writes in order reach only the top row. */
function statesAcross(states: FigureSource, order: 'in order' | 'in any order'): FigureSource {
  return (now) => {
    const figure = states(now)
    if (figure.type !== 'graph') return figure
    const nodes = figure.nodes.map(({ at: [x, y] = [0, 0], ...node }): Graph['nodes'][number] => ({
      ...node,
      at: [y, x],
      hidden: order === 'in order' && node.tone === 'muted' && node.id !== `${(1 << y) - 1}`,
    }))
    return { ...figure, title: `States of the disk, if the writes reach it ${order}`, nodes }
  }
}

export function addFigures(lesson: Lesson, changes: readonly Contents[], text: ValueText): void {
  const sorted = changes.toSorted((a, b) => a.index - b.index)
  const items = [...(sorted[0]?.values.keys() ?? [])]
  lesson.figure('stores', storesFigure(sorted, items, text))
  lesson.figure('history', historyFigure(sorted, items, text))
  const states = statesFigure(sorted, items, text, 'all')
  lesson.figure('states', states)
  lesson.figure('ordered-states', statesAcross(states, 'in order'))
  lesson.figure('unordered-states', statesAcross(states, 'in any order'))
  lesson.figure('path', statesFigure(sorted, items, text, 'visited'))
}
