/** The replicas with their versions, and outlines around those that an operation has used. */
import type { Lesson, Now, Sets } from '../../../analysis/api.ts'

type Outline = Sets['sets'][number]

export interface Operation extends Outline {
  /** The records at which it began and ended. A failed read returns nothing, so only its end counts. */
  readonly begun: number
  readonly index: number
  readonly client: string
}

/** Enough to hold the latest read of every client. */
const READS_SEARCHED = 16

export function drawQuorumSets(
  lesson: Lesson,
  replicas: readonly string[],
  writes: readonly Operation[],
  reads: readonly Operation[],
): void {
  const changes = lesson.records('copyFound', 'copyStored', 'diskReplaced', 'diskLost')
  const disks = replicas.map((label) => ({
    label,
    own: changes.filter(({ host }) => host === label),
  }))
  const figure = (now: Now, title: string, sets: readonly Outline[]): Sets & { title: string } => {
    const versions = disks.map(({ own }) => {
      const [last] = now.past(own, 1)
      return last === undefined ? 0 : 'version' in last ? last.version : -1
    })
    const newest = Math.max(1, ...versions)
    const members = disks.map(({ label }, i): Sets['members'][number] => ({
      label,
      text: versions[i] === -1 ? 'lost' : `v${versions[i]}`,
      tone: versions[i] === newest ? 'strong' : 'plain',
    }))
    return { type: 'sets', title, members, sets }
  }
  // A read that overlaps the write may return either version, so it says nothing about the quorums.
  const readsSinceWrite = (now: Now): readonly Operation[] => {
    const written = now.past(writes, 1)[0]?.index ?? 0
    return now.past(reads, READS_SEARCHED).filter(({ begun }) => begun > written)
  }
  lesson.figure('overlap', (now) =>
    figure(now, `Versions at the N = ${replicas.length} replicas`, [
      ...now.past(writes, 1),
      ...readsSinceWrite(now).slice(-1),
    ]),
  )
  const latestReads = (now: Now): readonly Operation[] =>
    readsSinceWrite(now).filter(
      ({ client }, i, all) => all.findLastIndex((each) => each.client === client) === i,
    )
  // The stage outlines the last two sets, so the write and the newest read come last.
  lesson.figure('latest-quorums', (now) => {
    const latest = latestReads(now)
    return figure(now, 'The latest write, and the reads since', [
      ...latest.slice(0, -1),
      ...now.past(writes, 1),
      ...latest.slice(-1),
    ])
  })
  lesson.figure('reads', (now) => {
    const inOrder = latestReads(now).map((read, i) =>
      i > 0 ? { ...read, label: `then ${read.label}` } : read,
    )
    return figure(now, 'Reads since the latest write', inOrder)
  })
}
