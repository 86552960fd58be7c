import type {
  Access,
  Checker,
  EntityId,
  FoldContext,
  KnownLimit,
  RecordIndex,
  Transaction,
} from '../../../simulation/checks/api.ts'
import {
  bisect,
  checkPerInstance,
  DiskDamage,
  livenessCheck,
  NONE,
  serialize,
} from '../../../simulation/checks/api.ts'
import { hostOf, report, serverOf } from '../../files/checks/limits.ts'
import { BY_HAND } from '../records.ts'

/**
 * Finds a written block that both disks lacked at once. The block server recovers its log up to the first such block,
 * so a later one than `lastBlock` explains nothing.
 */
function mirrorLoss(context: FoldContext): (host: string, lastBlock?: number) => KnownLimit | null {
  const damage = new DiskDamage(context)
  const losses: { host: string; block: number; says: string }[] = []
  const written = new Set<string>()
  const reading = new Map<EntityId, number>()
  context.on('diskOpen', ({ entity, block, access }) => {
    reading.set(entity, access === 'read' ? block : NONE)
    if (access === 'write') written.add(`${hostOf(context, entity)} ${block}`)
  })
  context.on('diskClose', ({ entity }) => {
    const [host, block] = [hostOf(context, entity), reading.get(entity) ?? NONE]
    if (!written.has(`${host} ${block}`)) return
    const [one, ...others] = damage
      .found(entity)
      .filter((each) => (each.block ?? block) === block && !each.rewritten.has(block))
    const other = others.find(({ disk }) => disk !== one?.disk)
    if (one && other) losses.push({ host, block, says: `${one.says}, and ${other.says}.` })
  })
  return (host, lastBlock = Number.POSITIVE_INFINITY) => {
    const loss = losses.find((each) => each.host === host && each.block <= lastBlock)
    return loss ? { limit: 'both-disks-damaged', says: loss.says } : null
  }
}

const serializable = checkPerInstance(
  { 'booking-clerk': 'server', 'booking-auditor': 'server' },
  {
    id: 'serializable-versions',
    label: 'commits are serializable',
    says: 'Some serial order of the committed transactions explains every value read and the final state.',
    start(context, verdict) {
      const loss = mirrorLoss(context)
      const open = new Map<EntityId, { accesses: Access[]; earlier: number }>()
      const history: Ended[] = []
      const initial: Record<string, number> = {}
      let audit: { accesses: Access[]; earlier: number } | undefined
      let server = ''
      context.on('bookingBegun', ({ entity }) =>
        open.set(entity, { accesses: [], earlier: history.length }),
      )
      context.on(['bookingRead', 'bookingWrote'], ({ type, entity, page, value }) => {
        initial[page] = 0
        open.get(entity)?.accesses.push({
          kind: type === 'bookingRead' ? 'read' : 'write',
          key: String(page),
          value,
        })
      })
      context.on(['bookingEnded', 'processDestroyed'], (record) => {
        const { entity } = record
        const ended = open.get(entity)
        if (!ended) return
        open.delete(entity)
        server = serverOf(context, entity)
        const outcome = record.type === 'bookingEnded' ? record.outcome : 'unknown'
        if (outcome === 'audited') audit = ended
        if (outcome === 'committed' || outcome === 'unknown')
          history.push({ outcome, accesses: ended.accesses, at: record.index })
        verdict.exercised()
      })
      return () => {
        for (const { accesses } of open.values()) history.push({ outcome: 'unknown', accesses })
        // An audit that overlapped other transactions is an ordinary read-only one.
        const final = audit?.earlier === history.length ? audit.accesses : []
        if (audit && final.length === 0)
          history.splice(audit.earlier, 0, { outcome: 'committed', accesses: audit.accesses })
        const result = searchOrder(history, initial, final)
        const blockHost = String(context.setup.programs?.[server]?.args.blocks).replace(/\..*/, '')
        if (result === 'undecided')
          verdict.assumptionFailed({
            limit: 'history-too-long',
            says: 'The search for a serial order gave up.',
          })
        else if (result !== 'serializable')
          report(
            verdict,
            loss(blockHost),
            'No serial order explains what the clerks read and the final state.',
            undefined,
            firstConflict(history, initial),
          )
      }
    },
  },
)

type Ended = Transaction & { readonly at?: RecordIndex }

/** An interrupted transaction has usually not committed, and finding that out by backtracking takes too long. */
function searchOrder(
  history: readonly Ended[],
  initial: Record<string, number>,
  audit: readonly Access[],
): ReturnType<typeof serialize>['result'] {
  const final = Object.fromEntries(audit.map(({ key, value }) => [key, value]))
  const options = { initial, final, statesMax: history.length + 2000 }
  const committed = history.filter(({ outcome }) => outcome === 'committed')
  if (committed.length < history.length && serialize(committed, options).result === 'serializable')
    return 'serializable'
  return serialize(history, options).result
}

/** The end of the first transaction that leaves no serial order, whatever becomes of the later ones. */
function firstConflict(
  history: readonly Ended[],
  initial: Record<string, number>,
): RecordIndex | undefined {
  const isExplained = (last: number): boolean => {
    const soFar = history.map(
      (each, i): Transaction => (i <= last ? each : { ...each, outcome: 'unknown' }),
    )
    return (
      serialize(soFar, { initial, statesMax: history.length + 2000 }).result !== 'not serializable'
    )
  }
  return history[bisect(0, history.length, isExplained)]?.at
}

/** Requires that a block server emits `kind` at most once for each block. */
function oncePerBlock(
  kind: 'successorSet' | 'treeBlockStored',
  sentence: (block: number) => string,
): Checker['start'] {
  return (context, verdict) => {
    const loss = mirrorLoss(context)
    /** The block of the log that recorded each event, and the latest block of each host. */
    const recordedIn = new Map<string, number | undefined>()
    const latest = new Map<string, number>()
    context.on('treeBlockStored', ({ entity, block }) => latest.set(hostOf(context, entity), block))
    context.on(kind, ({ entity, block, index }) => {
      const host = hostOf(context, entity)
      verdict.exercised()
      const key = `${host} ${block}`
      if (recordedIn.has(key))
        report(verdict, loss(host, recordedIn.get(key)), sentence(block), index)
      recordedIn.set(key, latest.get(host))
    })
  }
}

export const checkers: readonly Checker[] = [
  serializable,
  {
    id: 'one-chain',
    label: 'committed versions form one chain',
    says: 'No version gets a second successor.',
    start: oncePerBlock(
      'successorSet',
      (block) => `The version in block ${block} has two successors.`,
    ),
  },
  {
    id: 'pages-immutable',
    label: 'stored pages never change',
    says: 'No block is written twice.',
    start: oncePerBlock('treeBlockStored', (block) => `Block ${block} was overwritten.`),
  },
  livenessCheck({
    id: 'bookings-finish',
    label: 'every booking finishes',
    says: 'A surviving clerk retries after each conflict, until its booking commits or it reports an error.',
    deadlineMs: 120_000,
    track(context, operations) {
      const rounds = new Map<EntityId, number>()
      context.on('bookingBegun', (at) => {
        rounds.set(at.entity, at.round)
        if (at.round !== BY_HAND)
          operations.begin([at.entity, at.round], at, { what: `booking ${at.round}` })
      })
      // A user may leave a transaction open, and is owed only an answer to each request.
      context.on(['sendOpen', 'sendClose'], (at) => {
        const client = context.parentOf(at.entity)
        if (rounds.get(client) !== BY_HAND) return
        if (at.type === 'sendOpen') operations.begin([client], at, { what: 'a request', client })
        else operations.finish([client])
      })
      context.on('bookingEnded', ({ entity, outcome }) => {
        if (outcome !== 'conflict') operations.finish([entity, rounds.get(entity) ?? 0])
      })
    },
  }),
]
