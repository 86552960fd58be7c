import { type InstanceResolver, ownerOf } from './per-instance.ts'

/** Instances are the processes that share an argument, together with their threads. */
export const byArgumentWithThreads =
  (argument: string): InstanceResolver =>
  (context) => {
    const programs = context.setup.programs ?? {}
    const values = Object.values(programs).flatMap(({ args }) => args[argument] ?? [])
    return {
      keys: [...new Set(values.map(String))],
      keyOf(entity) {
        const owner = ownerOf(context, entity)
        return (programs[owner] ?? programs[owner.replace(/-[a-z]+\d+$/, '')])?.args[argument]
      },
    }
  }
