/** An intentions list in the Lesson view: the list, the commit flag and the accounts on stable storage. */

import type { ByCode, Chip, EntityId, Lesson } from '../../../analysis/api.ts'
import { chipText, firstCutOff, isRunByHand, replaceTransactionIds } from '../../../analysis/api.ts'
import type { DeclaredBar } from '../../../analysis/lesson/declared-bar.ts'
import { underWay } from '../../../analysis/lesson/transaction-states.ts'
import { type BlockChange, blockChanges } from '../../storage/analysis/diagram.ts'
import { DiskHistory } from '../../storage/analysis/disk-history.ts'
import { describeWork, type FlagState } from './intentions-work.ts'
import { keepAlivesOf } from './keep-alives.ts'
import { recoveredBars, type ServerEvent } from './recovered-bars.ts'

/** Enough for a transfer and two recoveries. */
const SHEET_ROWS = 11
const REQUESTS: ByCode<string> = {
  'begin transaction': 'BEGIN',
  'commit transaction': 'COMMIT',
  'abort transaction': 'ABORT',
}

const rowOf = (label: string): string =>
  label === 'commit flag' ? 'Flag' : label.startsWith('intention') ? 'List' : 'Accounts'

function chipOf({ label, text, isGood }: BlockChange): Chip {
  const account = rowOf(label) === 'Accounts' ? `${label.slice(-1)} = ` : ''
  return {
    text: account + text.replace(' becomes ', ' := ').replace('-', '−'),
    tone: !isGood ? 'loss' : text === 'set' ? 'strong' : text === 'empty' ? 'muted' : 'plain',
  }
}

/** Whether recovery ignores the list that is on the disk at `index`, because its flag was never set. */
function isIgnored(lesson: Lesson, host: string, index: number): boolean {
  const next = lesson
    .records('flagSet', 'intended', 'recoveryClose')
    .find((record) => record.host === host && record.index > index)
  return next?.type === 'recoveryClose' && next.outcome === 'discarded'
}

/** A row for each stable write of the server on `host`, except a write that leaves an ignored list's flag clear. */
function historyOf(lesson: Lesson, host: string): DiskHistory {
  const history = new DiskHistory()
  const pages = new Map(lesson.records('blockNamed').map(({ block, label }) => [block, label]))
  const set = new Set(
    lesson.records('contentNamed').flatMap(({ hash, label }) => (label === 'set' ? hash : [])),
  )
  let isRedo = false
  let isSet = false
  for (const record of lesson.records(
    'stablePutOpen',
    'crash',
    'transactionOpen',
    'recoveryClose',
  )) {
    const { index } = record
    if (record.host !== host) continue
    if (record.type === 'transactionOpen') isRedo = record.isRedo
    else if (record.type === 'crash') history.addCrash(index)
    else if (record.type === 'recoveryClose') {
      if (record.outcome === 'discarded') history.addRow(index, 'ignore list')
    } else {
      const page = pages.get(record.page) ?? ''
      if (rowOf(page) === 'Flag' && isIgnored(lesson, host, index)) continue
      const clear = isSet || isRedo ? 'clear flag' : 'keep flag clear'
      if (rowOf(page) === 'Flag' && set.has(record.digest)) isSet = true
      const labels: Record<string, string> = {
        Flag: set.has(record.digest) ? 'set flag' : clear,
        List: `log entry ${page.slice(-1)}`,
        Accounts: `${isRedo ? 'redo' : 'update'} ${page.slice(-1)}`,
      }
      const target = rowOf(page) === 'Accounts' ? `Account ${page.slice(-1)}` : rowOf(page)
      history.addRow(index, labels[rowOf(page)] ?? '', lesson.trace.closeOf(index), target)
    }
  }
  return history
}

const TOTAL_ROW = { durable: true, stageOnly: true }

/** A user's writes need not keep the total, so it is shown only until the first of them is sent. */
const firstWriteOf = ({ packets }: Lesson): number | undefined =>
  packets.find(({ text }) => text.includes('='))?.sent

/** The pages of the row that has changed. A page reads as its first good copy. */
function chipsOfRow(
  pages: ReadonlyMap<string, ReadonlyMap<EntityId, BlockChange>>,
  change: BlockChange,
): Chip[] {
  return [...pages]
    .filter(([other]) => rowOf(other) === rowOf(change.label))
    .map(([other, copies]) =>
      chipOf(
        [...copies.values()].find(({ isGood }) => isGood) ?? {
          ...change,
          label: other,
          text: 'lost',
          isGood: false,
        },
      ),
    )
}

/** A script uses few of the list's eight entries, and the empty ones would push those off the card. */
const withoutUnusedEntries = (chips: readonly Chip[]): Chip[] =>
  chips.filter((chip, i) => i === 0 || chipText(chip) !== 'empty')

/** The stage shows that the flag is set, so a question withholds only what recovery makes of it. */
function withCommitShown(bar: DeclaredBar): DeclaredBar {
  const duringQuestion = underWay('reply', 'committed')
  const stretches = bar.stretches.map((each) =>
    each.tone === 'reply' ? { ...each, duringQuestion } : each,
  )
  return { ...bar, stretches }
}

/** The commit point is the write after which the flag reads as set. */
function serverEvents(lesson: Lesson, flags: readonly FlagState[]): ServerEvent[] {
  const servers = lesson.processes('transaction-server')
  const crashes = new Set(lesson.records('crash').map(({ time }) => time))
  const records = lesson.records(
    'transactionOpen',
    'flagBegun',
    'flagSet',
    'transactionClose',
    'recoveryClose',
    'processDestroyed',
  )
  const events = records.flatMap((record): ServerEvent | [] => {
    const { type, index, host, entity, time } = record
    if (type === 'flagBegun') return { type: 'committing', index, host }
    if (type === 'flagSet') return { type: 'apply', index, host }
    if (type === 'processDestroyed')
      return servers.includes(entity) && !crashes.has(time) ? { type: 'stop', index, host } : []
    if (type === 'transactionOpen') {
      const transaction = replaceTransactionIds(lesson.trace, `T${record.transaction}`)
      return { type: record.isRedo ? 'redo' : 'begin', index, host, transaction }
    }
    const isDropped = record.outcome === 'aborted' || record.outcome === 'discarded'
    return { type: isDropped ? 'abort' : 'applied', index, host }
  })
  const commits = flags
    .filter(({ isSet }) => isSet)
    .map(({ at, host }): ServerEvent => ({ type: 'commit', index: at, host }))
  return [...commits, ...events]
}

function describePages(lesson: Lesson): void {
  const first = lesson.records('blockNamed')[0]?.host ?? ''
  const history = historyOf(lesson, first)
  const accounts = new Set<string>()
  const flags: FlagState[] = []
  const firstWrite = firstWriteOf(lesson)
  let opening = 0
  const rows: { index: number; label: string; cells: Chip[] }[] = []
  const hosts = new Map<string, Map<string, Map<EntityId, BlockChange>>>()
  for (const change of blockChanges(lesson)) {
    const { record, label } = change
    const pages = hosts.get(record.host) ?? new Map<string, Map<EntityId, BlockChange>>()
    hosts.set(record.host, pages)
    pages.set(label, (pages.get(label) ?? new Map()).set(record.entity, change))
    const chips = chipsOfRow(pages, change)
    const onCard = lesson.setup.scripts ? withoutUnusedEntries(chips) : chips
    lesson.row(change.since, record.host, rowOf(label), onCard, { durable: true })
    if (rowOf(label) === 'Flag')
      flags.push({
        at: change.since,
        host: record.host,
        isSet: chips.map(chipText).includes('set'),
      })
    if (record.host !== first) continue
    rows.push({ index: change.since || -1, label: rowOf(label), cells: chips })
    const texts = chips.map(chipText)
    if (rowOf(label) !== 'Accounts') {
      history.set(
        change.since,
        rowOf(label),
        texts.filter((text) => text !== 'empty').join(', ') || 'empty',
      )
      continue
    }
    let total = 0
    for (const [name, balance = ''] of texts.map((text) => text.split(' = '))) {
      accounts.add(`Account ${name}`)
      history.set(change.since, `Account ${name}`, balance)
      total += Number(balance.replace('−', '-'))
    }
    if (change.since === 0) opening = total
    const sum: Chip = {
      text: Number.isNaN(total) ? '?' : `${total}`,
      tone: total === opening ? 'plain' : 'loss',
    }
    history.set(change.since, 'Total', sum)
    if (change.since < (firstWrite ?? Infinity))
      lesson.row(change.since, first, 'Total', [sum], TOTAL_ROW)
  }
  if (firstWrite !== undefined) lesson.row(firstWrite, first, 'Total', [], TOTAL_ROW)
  lesson.work((work) => describeWork(lesson, work, flags))
  lesson.bars(() => recoveredBars(lesson, serverEvents(lesson, flags)).map(withCommitShown))
  lesson.figure('pages', ({ past }) => ({
    type: 'slots',
    title: 'Stable storage',
    rows: ['List', 'Flag', 'Accounts'].map((label) => ({
      label,
      cells: past(rows).findLast((row) => row.label === label)?.cells ?? [],
    })),
  }))
  const totals = firstWrite === undefined ? ['Total'] : []
  const columns = ['List', 'Flag', ...accounts, ...totals]
  lesson.figure('history', history.figure('Stable storage after each write', columns))
  lesson.figure(
    'writes',
    history.sheet('The accounts after each write', [...accounts, ...totals], SHEET_ROWS),
  )
}

/** A write gets its mark once both copies are written, but a crash between them has changed the account or set the flag already. */
function markUnfinishedWrites(lesson: Lesson): void {
  const changes = [...blockChanges(lesson)].filter(
    ({ label, text }) => rowOf(label) === 'Accounts' || (text === 'set' && isRunByHand(lesson)),
  )
  const records = lesson.records('flagSet', 'transactionOpen', 'carriedOut', 'crash')
  for (const { type, index, host } of records) {
    const from = records.findLast((each) => each.host === host && each.index < index)
    if (type !== 'crash' || !from || from.type === 'crash') continue
    const change = changes.find(
      ({ since, record, isGood }) =>
        isGood && record.host === host && from.index < since && since < index,
    )
    if (change?.text === 'set') {
      lesson.phase(change.since, 'Commit and apply')
      lesson.mark(change.since, host, 'set flag', 'strong')
    } else if (change) lesson.mark(change.since, host, `write ${chipText(chipOf(change))}`)
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.omit('variables', 'states', 'timeouts', 'duplicates')
  // A client whose machine crashes early never becomes a process.
  const clients = Object.entries(lesson.setup.programs ?? {})
    .filter(([, { program }]) => program === 'transfer-client')
    .map(([name]) => name.replace(/\..*/, ''))
  for (const host of clients) {
    // The host's name, A, is also that of an account.
    if (clients.length === 1) lesson.node(host, { name: 'Client', role: '' })
    else lesson.role(host, 'client')
  }
  const keepAlives = keepAlivesOf(lesson)
  const unread = firstCutOff(lesson, ({ code }) => code === 'read item')
  lesson.nameMessages(({ code, request, text, value, program, sent }) => {
    // A stable write outlasts the retransmission timer, so the kernels exchange keep-alives.
    if (keepAlives.has(sent)) return null
    // The lesson's client reads the balances only to report them.
    if (request === 'read item' && program === 'transfer-client')
      return sent === unread ? 'READ' : null
    if (code === 'read item') return { name: 'READ', subject: text }
    if (request === 'read item' && code === 'ok') return { name: 'OK', value: `${value}` }
    return code === 'update'
      ? text.replace(/ (\d)/, ' +$1').replace('=', ':= ').replace('-', '−')
      : REQUESTS[code]
  })
  describePages(lesson)
  markUnfinishedWrites(lesson)
  for (const crash of lesson.records('crash'))
    if (!clients.includes(crash.host)) lesson.phase(crash, '')
  // A server that sets the flag first writes nothing until the commit.
  const defersList = Object.values(lesson.setup.programs ?? {}).some(
    ({ args }) => args.flag === 'before-list',
  )
  const restarted = new Set<string>()
  for (const record of lesson.records(
    'reboot',
    'transactionOpen',
    'intended',
    'flagSet',
    'carriedOut',
    'transactionClose',
    'recoveryClose',
  )) {
    const { type, host } = record
    if (type === 'transactionClose' || (type === 'recoveryClose' && restarted.has(host)))
      lesson.phase(record, '')
    if (type === 'reboot') restarted.add(host)
    else if (type === 'transactionOpen') {
      if (!record.isRedo) restarted.delete(host)
      lesson.phase(record, record.isRedo ? 'Recovery' : defersList ? '' : 'Write the list')
    } else if (type === 'intended') lesson.mark(record, host, `log entry ${record.entry}`)
    else if (type === 'flagSet') {
      lesson.phase(record, 'Commit and apply')
      lesson.mark(record, host, 'set flag', 'strong')
    } else if (type === 'carriedOut')
      lesson.mark(record, host, `${restarted.has(host) ? 'redo' : 'apply'} entry ${record.entry}`)
    else if (type === 'transactionClose')
      lesson.mark(record, host, record.outcome === 'committed' ? 'clear flag' : 'ignore list')
    else if (record.outcome === 'discarded') lesson.mark(record, host, 'ignore list')
  }
  for (const record of lesson.records('change:text'))
    if (record.name === 'outcome') lesson.row(record, record.host, 'Outcome', [record.after])
  for (const record of lesson.records('sendClose'))
    if (record.result === 'noAnswer') lesson.mark(record, record.host, 'timeout', 'timer')
}
