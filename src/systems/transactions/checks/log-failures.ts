import type {
  EntityId,
  FoldContext,
  KnownLimit,
  RecordIndex,
  Verdict,
} from '../../../simulation/checks/api.ts'

export interface LoggedRecord {
  readonly host: EntityId
  readonly sequence: number
  /** The name of its transaction. */
  readonly name: string
  readonly recordType: string
}

/** A write can finish while its machine halts, and then only recovery shows that the record exists. */
export function watchLogRecords(
  context: FoldContext,
  onRecord: (record: LoggedRecord) => void,
): void {
  context.on('recordOf', ({ entity, sequence, recordType }) =>
    onRecord({
      host: context.parentOf(entity),
      sequence,
      name: context.localName(entity),
      recordType,
    }),
  )
  context.on('logFound', ({ entity, sequence, contents }) => {
    const [name = '', recordType = ''] = contents.split(' ')
    if (/^T\d+$/.test(name))
      onRecord({ host: context.parentOf(entity), sequence, name, recordType })
  })
}

export class LogFailures {
  /** By transaction name. */
  private readonly losses = new Map<string, KnownLimit>()
  private readonly failedDisks = new Set<EntityId>()
  private readonly context: FoldContext

  constructor(context: FoldContext) {
    this.context = context
    const damaged = new Set<EntityId>()
    const owners = new Map<string, string>()
    context.on(['diskLost', 'diskReplaced', 'blockDecayed', 'blockTorn'], ({ type, entity }) => {
      damaged.add(context.parentOf(entity))
      if (type === 'diskLost' || type === 'diskReplaced')
        this.failedDisks.add(context.parentOf(entity))
    })
    watchLogRecords(context, ({ host, sequence, name }) => owners.set(`${host} ${sequence}`, name))
    // The durable end moves backwards only if recovery cannot read records that had been written.
    context.on('change:logDurable', ({ entity, before, after }) => {
      const host = context.parentOf(entity)
      for (let number = after + 1; number <= before && damaged.has(host); number++) {
        const name = owners.get(`${host} ${number}`)
        if (name !== undefined)
          this.losses.set(name, {
            limit: 'log-record-lost',
            says: `A disk fault destroyed a log record of ${name} at ${context.nameOf(host)}. The protocol assumes that the log is on stable storage.`,
          })
      }
    })
  }

  lossOf(branch: EntityId): KnownLimit | null {
    return this.losses.get(this.context.localName(branch)) ?? null
  }

  anyLoss(): KnownLimit | null {
    return this.losses.values().next().value ?? null
  }

  diskOf(host: EntityId): KnownLimit | null {
    if (!this.failedDisks.has(host)) return null
    return {
      limit: 'disk-lost',
      says: `${this.context.nameOf(host)} lost a disk that it needs for recovery.`,
    }
  }

  /** A violation, unless the transaction lost a log record. */
  report(verdict: Verdict, branch: EntityId, sentence: string, because?: RecordIndex): void {
    const loss = this.lossOf(branch)
    if (loss) verdict.assumptionFailed({ ...loss, says: `${sentence} ${loss.says}` })
    else verdict.broken(sentence, because)
  }
}
