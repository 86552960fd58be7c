/** Optimistic concurrency control in the Lesson view: page trees and the chain of versions. */

import type { Chip, EntityId, Lesson, Now } from '../../../analysis/api.ts'
import { firstCutOff, hostName, isRunByHand, servedExchanges } from '../../../analysis/api.ts'
import { attemptBars } from './attempt-bars.ts'
import { describeWork } from './booking-work.ts'
import { linksOf } from './links.ts'
import { describeNewestVersion, describeSets } from './stage-state.ts'
import { accessSets, advance, pageGrid, type TreeState, treeGraph } from './trees.ts'

const STATUSES = {
  committed: ['committed', 'reply'],
  conflict: ['aborted', 'loss'],
  failed: ['failed', 'loss'],
  unknown: ['outcome unknown', 'loss'],
  abandoned: ['aborted', 'muted'],
  audited: null,
} as const

/** The exchanges that find no successor, just before a separate request sets one. */
function splitTests({ packets }: Lesson): ReadonlySet<EntityId> {
  const tests = new Set<EntityId>()
  const asked = new Map<EntityId, EntityId>()
  for (const { type, request, from, exchange } of packets) {
    if (type !== 'SEND') continue
    const test = asked.get(from)
    if (request === 'get successor') asked.set(from, exchange)
    else if (request === 'set successor' && test !== undefined) tests.add(test)
  }
  return tests
}

function nameMessages(lesson: Lesson): void {
  const proposed = new Map<EntityId, number>()
  const clerks = new Map<EntityId, string>()
  const served = servedExchanges(lesson)
  const tests = splitTests(lesson)
  const stopped = firstCutOff(
    lesson,
    ({ code }) => code.endsWith('block') || code === 'get successor',
  )
  lesson.nameMessages((packet) => {
    const { program, request, type, code, text, value, exchange, isReply, from, sent } = packet
    if (sent === stopped) return code.toUpperCase()
    if (tests.has(exchange) && type !== 'REPLY-PENDING') return isReply ? 'NONE' : 'TEST'
    if (
      program === 'booking-auditor' ||
      type === 'REPLY-PENDING' ||
      request.endsWith('block') ||
      request === 'get successor'
    )
      return null
    if (isReply && code !== 'ok')
      return { name: text === 'conflict' ? 'ABORT' : 'ERROR', tone: 'loss' }
    // Equal labels would be counted on one clerk's arrow.
    if (request === 'commit tree')
      return isReply ? 'COMMITTED' : { name: 'COMMIT', transaction: hostName(lesson.trace, from) }
    if (request === 'test-and-set' && isReply) {
      const clerk = clerks.get(exchange)
      return value === proposed.get(exchange)
        ? { name: 'SET', transaction: clerk }
        : { name: 'TAKEN', transaction: clerk, tone: 'loss' }
    }
    proposed.set(exchange, Number(text))
    if (request === 'test-and-set') {
      clerks.set(exchange, hostName(lesson.trace, served({ entity: from, index: sent })))
      return { name: 'TEST-AND-SET', transaction: clerks.get(exchange) }
    }
    if (isReply && request !== 'read leaf') return null
    // Only the lesson says that a page counts seats.
    if (isReply)
      return isRunByHand(lesson)
        ? { name: 'value', value: `${value}`, alias: `${value} sold` }
        : `${value} sold`
    if (!request.endsWith('leaf')) return request.toUpperCase()
    const [page, written] = text.split(' ')
    const access = { name: request.slice(0, -5).toUpperCase(), subject: `p${page}` }
    return written && isRunByHand(lesson)
      ? { ...access, value: written, alias: `WRITE p${page}` }
      : access
  })
}

/** Returns the names of the committed versions, by root block. */
function describeChain(lesson: Lesson): Map<number, string> {
  const names = new Map([[0, 'v0']])
  const chains = new Map<number, string[]>([[0, ['v0']]])
  for (const server of lesson.processes('tree-block-server'))
    lesson.row(0, server, 'Chain', ['v0'], { durable: true })
  for (const record of linksOf(lesson)) {
    const name = `v${names.size}`
    const chain = [...(chains.get(record.block) ?? []), name]
    names.set(record.successor, name)
    chains.set(record.successor, chain)
    lesson.row(record.index, record.host, 'Chain', chain, { durable: true })
  }
  return names
}

function describeTrees(lesson: Lesson, clerks: readonly EntityId[]): void {
  const names = describeChain(lesson)
  lesson.bars(() => attemptBars(lesson, names))
  const hostOf = (process: EntityId): string => lesson.trace.nameOf(lesson.trace.parentOf(process))
  const records = lesson
    .records(
      'treeCreated',
      'treeFlagged',
      'treeMerged',
      'treeConflict',
      'treeOvertaken',
      'treeCommitted',
    )
    .filter(({ client }) => clerks.includes(client))
  const authors = new Map(
    records
      .filter((record) => record.type === 'treeCommitted')
      .map(({ client, root }) => [root, hostOf(client)]),
  )
  const histories = new Map(clerks.map((clerk): [EntityId, TreeState[]] => [clerk, []]))
  const successors = new Map<EntityId, string>()
  for (const record of records) {
    const { type, client, index } = record
    const history = histories.get(client) ?? []
    const tree = history.at(-1)
    if (type === 'treeOvertaken')
      successors.set(client, authors.get(record.successor) ?? 'successor')
    if (type === 'treeCreated')
      history.push({
        index,
        clerk: hostOf(client),
        base: names.get(record.base) ?? '?',
        outcome: 'open',
        copies: new Map(),
        merged: new Map(),
      })
    else if (tree) history.push(advance(tree, record, successors.get(client) ?? ''))
    if (type === 'treeMerged') lesson.mark(record, record.host, 'merge')
    if (type === 'treeConflict') lesson.mark(record, record.host, 'conflict', 'loss')
  }
  for (const { entity, index, outcome } of lesson.records('bookingEnded')) {
    const history = (outcome === 'abandoned' && histories.get(entity)) || []
    const place = history.findLastIndex((each) => each.index < index)
    const tree = history[place]
    if (tree) history.splice(place + 1, 0, { ...tree, index, outcome: 'aborted' })
  }
  describeSets(lesson, histories)
  describeNewestVersion(lesson, histories)
  const pages = Number(
    Object.values(lesson.setup.programs ?? {}).find(({ program }) => program === 'tree-server')
      ?.args.pages,
  )
  const concurrent = (now: Now): TreeState[] => {
    const latest = [...histories.values()].flatMap((history) => now.past(history, 1))
    // A machine's workload and its user have one name, so only the later of them is drawn.
    const [last, ...others] = latest.toSorted((a, b) => b.index - a.index)
    const recent = [last, others.find(({ clerk }) => clerk !== last?.clerk)]
    return latest.filter((tree) => recent.includes(tree) && tree.base === recent[0]?.base)
  }
  lesson.figure('trees', (now) => ({ title: 'Page trees', ...treeGraph(concurrent(now), pages) }))
  lesson.figure('pages', (now) => ({
    title: 'The pages that each clerk updates',
    ...pageGrid(concurrent(now), pages),
  }))
  lesson.figure('accesses', (now) => ({
    title: 'Read and write sets',
    ...accessSets(concurrent(now)),
  }))
}

export function describeLesson(lesson: Lesson): void {
  const clerks = lesson.processes('booking-clerk')
  lesson.omit('variables', 'states')
  nameMessages(lesson)
  describeTrees(lesson, clerks)
  for (const record of lesson.records('bookingBegun', 'bookingEnded')) {
    const status =
      record.type === 'bookingEnded'
        ? STATUSES[record.outcome]
        : ([record.attempt > 1 ? 'retrying' : 'booking', 'pending'] as const)
    if (status && clerks.includes(record.entity))
      lesson.status(record, record.host, status[0], status[1])
  }
  describeValidations(lesson)
  lesson.work((work) => describeWork(lesson, work))
}

/** The probability in percent that two clerks' random pages overlap; undefined for other workloads. */
function expectedConflicts({ setup }: Lesson): number | undefined {
  const args = Object.values(setup.programs ?? {}).find(
    ({ program }) => program === 'booking-clerk',
  )?.args
  if (args?.workload !== 'random' || args.byHand === 'on') return undefined
  const [pages, touched] = [Number(args.pages), Number(args.pagesTouched)]
  let disjoint = 1
  for (let i = 0; i < touched; i++) disjoint *= Math.max(0, pages - touched - i) / (pages - i)
  return 100 * (1 - disjoint)
}

const share = (label: string, value: number) => ({
  label,
  parts: [{ value, tone: 'loss' as const }],
})

function describeValidations(lesson: Lesson): void {
  const [compared, conflicts] = [lesson.records('treeOvertaken'), lesson.records('treeConflict')]
  const expected = expectedConflicts(lesson)
  const failures = new Set(
    conflicts.map(({ index, client }) =>
      compared.findLast((each) => each.client === client && each.index < index),
    ),
  )
  lesson.figure('conflicts', (now) => {
    const [all, failed] = [now.past(compared).length, now.past(conflicts).length]
    return {
      type: 'grid',
      title:
        all === 0
          ? 'One square for each pair of transactions'
          : `${failed} of ${all} pairs conflict (×)`,
      columns: 25,
      cells: compared.map(
        (each, i): Chip =>
          i >= all
            ? ''
            : failures.has(each)
              ? { text: '×', tone: 'loss' }
              : { text: ' ', tone: 'reply' },
      ),
    }
  })
  lesson.figure('validations', (now) => {
    const [all, failed] = [now.past(compared).length, now.past(conflicts).length]
    return {
      type: 'bars',
      title: 'How often two concurrent clerks conflict',
      unit: '%',
      max: 100,
      rows: [
        ...(expected === undefined ? [] : [share('Expected', expected)]),
        ...(all === 0 ? [] : [share(`Sample of ${all}`, (100 * failed) / all)]),
      ],
    }
  })
}
