import type { Checker, EntityId } from '../../../simulation/checks/api.ts'
import { checkPerInstance, livenessCheck, programOf } from '../../../simulation/checks/api.ts'
import type { OrderValue } from '../records.ts'

interface General {
  readonly number: number
  readonly isTraitor: boolean
  readonly entity: EntityId
  /** Its messages that no recipient has accepted. */
  missed: number
  decision?: OrderValue
}

const differ = (generals: readonly General[]): boolean =>
  generals.some(({ decision }) => decision === 'retreat') &&
  generals.some(({ decision }) => decision === 'attack')

const interactiveConsistency: Checker = {
  id: 'interactive-consistency',
  label: 'interactive consistency',
  says: 'Loyal lieutenants decide alike (agreement) and obey a loyal commander (validity).',
  start(context, verdict) {
    const generals = new Map<EntityId, General>()
    const inFlight = new Map<string, General>()
    context.on('generalStarted', ({ entity, general, loyalty }) =>
      generals.set(entity, {
        entity,
        number: general,
        isTraitor: loyalty === 'traitor',
        missed: 0,
      }),
    )
    context.on('orderSent', ({ entity, recipient, path }) =>
      inFlight.set(`${recipient} ${path}`, generals.get(entity) as General),
    )
    context.on('orderAccepted', ({ entity, path }) =>
      inFlight.delete(`${generals.get(entity)?.number} ${path}`),
    )
    let undecided = 0
    const processes = new Set<EntityId>()
    context.on('processCreated', ({ entity, program }) => {
      if (program !== 'general') return
      processes.add(entity)
      undecided++
    })
    const judge = (): void => {
      const loyal = [...generals.values()].filter(({ isTraitor }) => !isTraitor)
      if (!loyal[0] || !differ(loyal)) return
      const m = Number(programOf(context, loyal[0].entity)?.args.m)
      const deciders = loyal.filter(({ decision }) => decision !== undefined)
      for (const [key, sender] of inFlight)
        if (deciders.some(({ number }) => key.startsWith(`${number} `))) sender.missed++
      const correct = deciders.filter(({ missed }) => missed === 0)
      const says = `Loyal generals differ: ${deciders.map(({ entity, decision }) => `${context.nameOf(context.parentOf(entity))} ${decision}s`).join(', ')}.`
      const hosts = (all: readonly EntityId[]): string =>
        all.map((each) => context.nameOf(context.parentOf(each))).join(', ')
      const faulty = [...processes].filter(
        (each) => !deciders.some(({ entity }) => entity === each),
      )
      const unheard = deciders.filter(({ missed }) => missed > 0).map(({ entity }) => entity)
      if (faulty.length > m)
        verdict.assumptionFailed({
          limit: 'too-many-faulty',
          says: `${says} More than m = ${m} generals lied or crashed: ${hosts(faulty)}.`,
        })
      else if (processes.size - correct.length > m || !differ(correct))
        verdict.assumptionFailed({
          limit: 'message-missed-round',
          says: `${says} A loyal general’s message did not arrive within its round (sent by ${hosts(unheard)}).`,
        })
      else verdict.broken(says)
    }
    context.on('generalDecided', ({ entity, order }) => {
      const general = generals.get(entity) as General
      general.decision = order
      if (general.number > 1) verdict.exercised()
      if (--undecided === 0) judge()
    })
    return () => {
      if (undecided > 0) judge()
    }
  },
}

const generalsDecide = livenessCheck({
  id: 'generals-decide',
  label: 'every loyal lieutenant decides',
  says: 'Every surviving loyal lieutenant decides, whatever the others do.',
  deadlineMs: 60_000,
  track(context, operations) {
    context.on('generalStarted', (at) => {
      if (at.general > 1 && at.loyalty === 'loyal')
        operations.begin([at.entity], at, { what: 'the agreement' })
    })
    context.on('generalDecided', ({ entity }) => operations.finish([entity]))
  },
})

export const checkers: readonly Checker[] = [
  checkPerInstance({ general: 'generals' }, interactiveConsistency),
  generalsDecide,
]
