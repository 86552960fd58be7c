/** The figures of immutable files: versions and their name, a directory's blocks, and the parts of a read. */
import type { Chip, FigureSource, Graph, Layer, Lesson, Place } from '../../../analysis/api.ts'
import { chipText, chipTone } from '../../../analysis/api.ts'
import { FIRST_BLOCKS } from '../records.ts'

export type VersionLabel = (version: number) => string

const linksOf = (lesson: Lesson) =>
  lesson.records('nameLinked').filter(({ entry, version }) => entry === 1 && version !== 0)

/** Edits branch downwards. Column 1 holds only the first version and the name, so that no arrow crosses a box. */
export function versionsFigure(
  lesson: Lesson,
  label: VersionLabel,
  mayStraighten = true,
): FigureSource {
  const [edits, links] = [lesson.records('basedOn'), linksOf(lesson)]
  const places = new Map<number, Place>()
  const authors = new Map<number, readonly string[]>()
  const continued = new Set<number>()
  let columns = 2
  for (const { version, base, host } of edits) {
    const [x, y] = places.get(base) ?? [1, -1]
    places.set(version, [continued.has(base) ? columns++ : y === 0 ? 0 : x, y + 1])
    continued.add(base)
    authors.set(version, base === 0 ? [] : [...(authors.get(base) ?? []), host])
  }
  // A history without branches is a straight line, with the name beside it.
  const isLinear = mayStraighten && columns === 2
  if (isLinear) for (const [version, [, y]] of places) places.set(version, [0, y])
  return ({ past }) => {
    const made = past(edits)
    const named = new Set(past(links).map(({ version }) => version))
    const byHost = new Map(past(links).map(({ host, version }) => [host, version]))
    const current = [...new Set(byHost.values())]
    // An edit survives if a current version descends from it.
    const kept = new Set(current)
    for (const { version, base } of made.toReversed()) if (kept.has(version)) kept.add(base)
    const bottom = 1 + Math.max(1, ...made.map(({ version }) => places.get(version)?.[1] ?? 0))
    const files = made.map(({ version, host }): Graph['nodes'][number] => {
      const by = authors.get(version) ?? []
      const note = by.length > 1 ? `${by.join(' + ')} edits` : by[0] ? `${host}’s edit` : 'original'
      const node = { id: label(version), at: places.get(version) ?? [0, 0], note }
      if (current.includes(version)) return { ...node, tone: 'strong' }
      const isLatest = made.findLast((edit) => edit.host === host)?.version === version
      if (!named.has(version))
        return isLatest
          ? { ...node, tone: 'pending' }
          : { ...node, note: 'discarded', tone: 'muted' }
      return kept.has(version) ? node : { ...node, note: `${note} lost`, tone: 'loss' }
    })
    const names = current.map((version, i): Graph['nodes'][number] => ({
      id: `name ${i}`,
      label: 'name',
      note: `in directory ${[...byHost.keys()]
        .filter((host) => byHost.get(host) === version)
        .sort()
        .join(', ')}`,
      tone: 'request',
      at: [1 + i, isLinear ? (bottom - 1) / 2 : bottom],
    }))
    return {
      type: 'graph',
      title: 'Versions of the file',
      nodes: [...files, ...names],
      edges: [
        ...made.flatMap(({ version, base }) =>
          base === 0 ? [] : { from: label(base), to: label(version), tone: 'muted' as const },
        ),
        ...current.map((version, i) => ({
          from: `name ${i}`,
          to: label(version),
          tone: 'request' as const,
        })),
      ],
    }
  }
}

/** The same from left to right, to fit under the stage, with room for two rival edits and a retry. */
export function versionsAcross(lesson: Lesson, label: VersionLabel): FigureSource {
  const source = versionsFigure(lesson, label, false)
  return (now) => {
    const figure = source(now)
    if (figure.type !== 'graph') return figure
    const nodes = figure.nodes.map(({ at: [x, y] = [0, 0], ...node }): Graph['nodes'][number] => ({
      ...node,
      at: [node.label === 'name' ? Math.max(3, y) : y, x],
    }))
    const spaces = [0, 2]
      .filter((row) => !nodes.some(({ at }) => at?.[1] === row))
      .map((row) => ({ id: `${row}`, note: ' ', at: [1, row] as const, hidden: true }))
    return { ...figure, nodes: [...nodes, ...spaces] }
  }
}

export const directoryRecords = (lesson: Lesson, server: string) =>
  lesson
    .records('intentionKept', 'nameLinked', 'rolledForward', 'crash', 'diskLost', 'blockTorn')
    .filter(({ host }) => host === server)

export function directoryAfter(
  records: Readonly<ReturnType<typeof directoryRecords>>,
  label: VersionLabel,
): Record<'memory' | 'commit' | 'directory', Chip> {
  const lost: Chip = { text: 'lost', tone: 'loss' }
  let [memory, commit, directory]: [Chip, Chip, Chip] = ['empty', 'empty', 'empty']
  let intended = ''
  let isCommitting = false
  for (const record of records) {
    if (record.type === 'crash') memory = lost
    else if (record.type === 'diskLost') commit = directory = lost
    else if (record.type === 'blockTorn') {
      if (record.block === FIRST_BLOCKS) directory = { text: 'torn', tone: 'loss' }
    } else if (record.type === 'intentionKept') isCommitting = true
    else if (record.type === 'rolledForward') [commit, directory] = ['empty', `name → ${intended}`]
    else if (record.entry === 1) {
      intended = label(record.version)
      memory = `name → ${intended}`
      if (isCommitting) commit = { text: `set name to ${intended}`, tone: 'strong' }
      else directory = memory
      isCommitting = false
    }
  }
  return { memory, commit, directory }
}

/** What the first directory server holds in memory and in its two kinds of disk block. */
export function directoryFigure(lesson: Lesson, label: VersionLabel): FigureSource {
  const server = lesson.records('directoryMode')[0]?.host ?? ''
  const records = directoryRecords(lesson, server)
  const box = (name: string, chip: Chip): Layer => ({
    label: name,
    note: chipText(chip),
    tone: chipTone(chip),
  })
  return ({ past }) => {
    const { memory, commit, directory } = directoryAfter(past(records), label)
    return {
      type: 'layers',
      title: `Directory server ${server}`,
      columns: [
        {
          boxes: [
            box('Memory', memory),
            box('Commit block', commit),
            box('Directory block', directory),
          ],
        },
      ],
      boundaries: [{ below: 0, label: 'disk ↓' }],
    }
  }
}

/** The first server's versions, over the parts that the first reader has received in its latest read. */
export function partsFigure(lesson: Lesson, label: VersionLabel): FigureSource {
  const written = lesson.records('savePart')
  const saveOf = new Map(written.map(({ save, digest }) => [digest, save]))
  const length = Math.max(0, ...written.map(({ part }) => part + 1))
  const server = lesson.records('versionCommitted')[0]?.host ?? ''
  const reader = lesson.records('versionReading')[0]?.host ?? ''
  const records = lesson
    .records('versionPart', 'versionReading', 'versionGone')
    .filter(({ host }) => host === server || host === reader)
  const links = linksOf(lesson)
  const empty = (): Chip[] => Array.from({ length }, () => '')
  return ({ past }) => {
    const versions = new Map<number, Chip[]>()
    let read = empty()
    for (const record of past(records)) {
      if (record.type === 'versionReading') read = empty()
      else if (record.type === 'versionGone') versions.delete(record.version)
      else {
        const cells = record.host === reader ? read : (versions.get(record.version) ?? empty())
        if (record.host === server) versions.set(record.version, cells)
        cells[record.part] =
          saveOf.get(record.digest) === 1 ? 'old' : { text: 'new', tone: 'strong' }
      }
    }
    const named = past(links, 1)[0]?.version
    const isTorn = new Set(read.map(chipText).filter(Boolean)).size > 1
    const all = { from: 0, to: length - 1 }
    return {
      type: 'slots',
      title: `The file on ${server}, and what ${reader} has read`,
      durable: true,
      columns: empty().map((_, part) => `part #${part + 1}`),
      rows: [
        ...[...versions].map(([version, cells]) => ({
          label: version === named ? `name → ${label(version)}` : label(version),
          cells,
        })),
        {
          label: `${reader} has read`,
          cells: read,
          outlines: [{ ...all, tone: isTorn ? 'loss' : 'reply' }],
          captions: isTorn ? [{ ...all, label: 'a mixture', tone: 'loss' }] : [],
        },
      ],
    }
  }
}
