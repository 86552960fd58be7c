/** Tells apart the makes, pools and pipelines of one run, for their checks and metrics. */
import type { FoldContext } from './fold.ts'
import { Kind } from './kinds.ts'
import { type InstanceResolver, ownerOf, programOf } from './per-instance.ts'
import type { ProgramSetup } from './setup.ts'

const running = ({ setup }: FoldContext, ...names: string[]): [string, ProgramSetup][] =>
  Object.entries(setup.programs ?? {}).filter(([, { program }]) => names.includes(program))

/** By master. Makes may share a pool, so a job slot belongs to the make whose job it last received. */
export const byMake: InstanceResolver = (context) => {
  const masters = running(context, 'make-master')
  const owners = new Map<number | string | undefined, number | string | undefined>()
  for (const [master, { args }] of masters)
    owners.set(master, master).set(args.server, owners.has(args.server) ? undefined : master)
  if (masters.length > 1)
    context.observe([Kind.received], ({ entity, a }) => {
      if (programOf(context, a)?.program === 'job-place')
        owners.set(ownerOf(context, a), programOf(context, entity)?.args.master)
    })
  return {
    keys: masters.map(([master]) => master),
    keyOf: (entity) =>
      programOf(context, entity)?.args.master ?? owners.get(ownerOf(context, entity)),
  }
}

/** By central queue. A machine's own queue belongs to the pool of that machine's worker. */
export const byPool: InstanceResolver = (context) => {
  const hostOf = (identity: string): string => identity.replace(/\..*/, '')
  const workers = running(context, 'job-worker')
  const pools = new Map(workers.map(([worker, { args }]) => [hostOf(worker), String(args.central)]))
  const keys = [...new Set(pools.values())]
  return {
    keys,
    keyOf(entity) {
      const owner = ownerOf(context, entity)
      return keys.includes(owner)
        ? owner
        : (programOf(context, entity)?.args.central ?? pools.get(hostOf(owner)))
    },
  }
}

/** By first stage, following the pipes downstream. */
export const byPipeline: InstanceResolver = (context) => {
  const sources = running(context, 'stream-source')
  const readers = new Map(
    running(context, 'stream-stage', 'stream-sink').map((stage) => [stage[1].args.input, stage]),
  )
  const owners = new Map<string, string>()
  for (const source of sources) {
    let stage: [string, ProgramSetup] | undefined = source
    for (; stage && !owners.has(stage[0]); stage = readers.get(stage[1].args.output))
      owners.set(stage[0], source[0])
  }
  return {
    keys: sources.map(([source]) => source),
    keyOf: (entity) => owners.get(ownerOf(context, entity)),
  }
}
