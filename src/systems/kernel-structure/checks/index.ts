import { type Checker, type EntityId, programOf } from '../../../simulation/checks/api.ts'

const sameAnswer: Checker = {
  id: 'same-answer',
  label: 'the layers preserve the answer',
  says: 'In every build, a successful read returns what the file service read.',
  start(context, verdict) {
    const served = new Map<number, number>()
    const asked = new Map<EntityId, number>()
    context.on('lookupBegun', ({ entity, page }) => asked.set(entity, page))
    context.on('lookupServed', ({ page, word }) => served.set(page, word))
    context.on('lookupEnded', ({ entity, word, index }) => {
      if (word < 0) return
      verdict.exercised()
      if (word !== served.get(asked.get(entity) ?? 0))
        verdict.broken(
          `${context.nameOf(entity)} gets ${word}, which the service did not read.`,
          index,
        )
    })
  },
}

const faultIsolation: Checker = {
  id: 'fault-isolation',
  label: 'a service’s crash spares its machine',
  says: 'The crash of a service does not bring down its machine.',
  start(context, verdict) {
    context.on('processDestroyed', ({ entity }) => {
      if (programOf(context, entity)?.program === 'layered-service') verdict.exercised()
    })
    context.on('kernelPanic', ({ entity, index }) =>
      verdict.broken(`A failed service halts ${context.nameOf(entity)}.`, index),
    )
  },
}

export const checkers: readonly Checker[] = [sameAnswer, faultIsolation]
