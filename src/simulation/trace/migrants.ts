/** Follows each guest program through its migrations, so that checks and metrics keep programs apart. */
import type { FoldContext } from './fold.ts'
import { Kind } from './kinds.ts'
import { type EntityId, NONE } from './record.ts'

export interface Migrant {
  /** Its first process on each host where it has run, oldest first. */
  readonly copies: EntityId[]
  mover: EntityId
  /** The process at the destination that takes it over. */
  taker: EntityId
  /** Its memory's hash at the last freeze. */
  hash: number | null
  frozen: boolean
  frozenNs: number
}

/** Create it before observing the same records, so that it is up to date. */
export class Migrants {
  readonly all: Migrant[] = []
  private readonly known = new Map<EntityId, Migrant>()

  constructor(context: FoldContext) {
    const sameHost = (one: EntityId, other: EntityId): boolean =>
      one !== NONE && context.parentOf(one) === context.parentOf(other)
    /** Migrations that have not reached their freeze: mover to taker. */
    const copying = new Map<EntityId, EntityId>()
    const lastSender = new Map<EntityId, EntityId>()
    context.observe([Kind.environmentMade], ({ entity, a }) => this.add(entity, a))
    context.observe([Kind.migrationBegun], ({ entity, a }) => copying.set(entity, a))
    context.observe([Kind.migrationEnded], ({ entity }) => copying.delete(entity))
    context.observe([Kind.received], ({ entity, a }) => lastSender.set(a, context.parentOf(entity)))
    context.observe([Kind.guestFrozen], ({ entity, b, time }) => {
      const program = this.of(entity) ?? this.add(entity, NONE)
      const mover = copying.has(program.mover)
        ? program.mover
        : ([...copying.keys()].find((each) => sameHost(each, entity)) ?? program.mover)
      Object.assign(program, {
        mover,
        taker: copying.get(mover) ?? NONE,
        hash: b,
        frozen: true,
        frozenNs: time,
      })
      this.known.set(mover, program)
      copying.delete(mover)
    })
    context.observe([Kind.guestThawed], ({ entity, b }) => {
      const arriving = this.all.filter(({ mover, taker, hash }) =>
        taker === NONE ? hash !== null : sameHost(taker, entity) && lastSender.get(taker) === mover,
      )
      const frozen = arriving.filter((each) => each.frozen)
      const program =
        this.of(entity) ?? frozen.find(({ hash }) => hash === b) ?? frozen[0] ?? arriving.at(-1)
      if (!program) return
      program.frozen = false
      if (!this.known.has(entity)) program.copies.push(entity)
      this.known.set(entity, program)
    })
  }

  /** The program of a copy or a mover. */
  of(entity: EntityId): Migrant | undefined {
    return this.known.get(entity)
  }

  private add(copy: EntityId, mover: EntityId): Migrant {
    const program: Migrant = {
      copies: [copy],
      mover,
      taker: NONE,
      hash: null,
      frozen: false,
      frozenNs: 0,
    }
    this.all.push(program)
    this.known.set(copy, program).set(mover, program)
    return program
  }
}
