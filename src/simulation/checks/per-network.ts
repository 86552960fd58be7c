import { EntityType } from '../trace/entities.ts'
import type { Checker, FoldContext } from '../trace/fold.ts'
import { frameNetworks, type NetworkKind, type NetworkSetup } from '../trace/networks.ts'
import type { EntityId } from '../trace/record.ts'
import type { RunSetup } from '../trace/setup.ts'

/** Runs a single-network checker on each network of the given kinds. Violations name their network. */
export function perNetwork(kinds: readonly NetworkKind[], checker: Checker): Checker {
  return {
    ...checker,
    start(context, verdict) {
      const { networks } = context.setup
      if (!networks) return checker.start(context, verdict)
      const networkOf = frameNetworks(context)
      const isOn = (network: NetworkSetup, entity: EntityId): boolean => {
        const type = context.typeOf(entity)
        if (type === EntityType.attempt) return networkOf(context.parentOf(entity)) === network
        if (type === EntityType.frame) return networkOf(entity) === network
        return type !== EntityType.cable || entity === network.entity
      }
      const running = networks
        .filter(({ kind }) => kinds.includes(kind))
        .map((network) => {
          const observe: FoldContext['observe'] = (wanted, fold) =>
            context.observe(wanted, (emission) => {
              if (isOn(network, emission.entity)) fold(emission)
            })
          return checker.start(
            { ...context, setup: restrict(context.setup, network), observe },
            {
              ...verdict,
              broken: (text, ...records) =>
                verdict.broken(`On ${network.name}: ${text}`, ...records),
            },
          )
        })
      return (endNs, reason) => {
        for (const end of running) end?.(endNs, reason)
      }
    },
  }
}

function restrict(setup: RunSetup, network: NetworkSetup): RunSetup {
  const hosts = setup.hosts.flatMap((host) => {
    const at = network.attachments.find((each) => each.host === host.entity)
    return at ? [{ ...host, metre: at.metre, interface: at.interface }] : []
  })
  return { ...setup, cable: network, hosts }
}
