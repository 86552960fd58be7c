import { countOf, defineMetrics, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure, Metric } from '../../../simulation/trace/fold.ts'

interface Breaches {
  replaysExecuted: number
  forgeriesAccepted: number
  guessesNeeded: number | null
}

function trackBreaches(context: FoldContext): Breaches {
  const found: Breaches = { replaysExecuted: 0, forgeriesAccepted: 0, guessesNeeded: null }
  const genuine = new Set<string>()
  const accepted = new Set<string>()
  let latestAttempt = 0
  context.on('attackTried', ({ attempt }) => {
    latestAttempt = attempt
  })
  context.on('secureAuthored', ({ conversation, message }) =>
    genuine.add(`${conversation} ${message}`),
  )
  context.on('capabilityIssued', ({ capability }) => genuine.add(capability))
  context.on('secureAccepted', ({ conversation, message }) => {
    if (!genuine.has(`${conversation} ${message}`)) found.forgeriesAccepted++
    else if (accepted.has(`${conversation} ${message}`)) found.replaysExecuted++
    accepted.add(`${conversation} ${message}`)
  })
  context.on('capabilityAccepted', ({ capability }) => {
    if (genuine.has(capability)) return
    found.forgeriesAccepted++
    found.guessesNeeded ??= latestAttempt
  })
  return found
}

function breaches(key: keyof Breaches): Measure {
  return (context) => {
    const found = trackBreaches(context)
    return () => found[key]
  }
}

/** Packets between client and server for the first (0) or last (-1) call, if it succeeded. */
function packets(position: number): Measure {
  return (context) => {
    const counts = new Map<string, number>()
    const calls: { readonly name: string; isOk: boolean }[] = []
    context.on('packetOut', ({ entity }) => {
      const call = context.nameOf(context.parentOf(entity))
      counts.set(call, (counts.get(call) ?? 0) + 1)
    })
    context.on(['rpcBegun', 'rpcEnded'], (record) => {
      const name = `${context.nameOf(record.entity)}/call${record.call}`
      if (record.type === 'rpcBegun') calls.push({ name, isOk: false })
      else for (const call of calls) call.isOk ||= call.name === name && record.outcome === 'ok'
    })
    return () => {
      const call = calls.at(position)
      return call?.isOk ? (counts.get(call.name) ?? null) : null
    }
  }
}

export const metrics: readonly Metric[] = [
  ...defineMetrics({
    /** Genuine messages that were accepted again. */
    replaysExecuted: breaches('replaysExecuted'),
    /** Accepted messages that no key holder sent, and capabilities that no server issued. */
    forgeriesAccepted: breaches('forgeriesAccepted'),
    /** Attempts until a forged capability was accepted; null if none was. */
    guessesNeeded: breaches('guessesNeeded'),
  }),
  ...metricsFor(['secure-client'], {
    /** Packets between client and server for the first call. */
    firstCallPackets: packets(0),
    /** Packets between client and server for the last call. */
    packetsPerCall: packets(-1),

    /** From the first call until the authority, the client and the server have the key. */
    setupMs(context) {
      const holders = new Map<string, number>()
      let beganNs: number | undefined
      let took: number | null = null
      context.on('rpcBegun', ({ time }) => {
        beganNs ??= time
      })
      context.on('conversationKey', ({ key, time }) => {
        holders.set(key, (holders.get(key) ?? 0) + 1)
        if (holders.get(key) === 3) took ??= (time - (beganNs ?? 0)) / 1e6
      })
      return () => took
    },
  }),
  ...defineMetrics({
    /** Requests that an impostor received. */
    requestsStolen: countOf('requestStolen'),
    /** Requests that the file server refused. */
    operationsRefused: countOf('capabilityRefused'),
  }),
]
