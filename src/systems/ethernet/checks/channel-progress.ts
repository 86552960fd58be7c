import type { Checker } from '../../../simulation/checks/api.ts'

/** About four times the longest backoff. */
const DEADLINE_MS = 200

/** CSMA/CD may starve one station, so progress is required of the channel as a whole. */
export const channelProgress: Checker = {
  id: 'channel-progress',
  kind: 'liveness',
  label: 'frames keep getting through',
  says: `While frames are waiting, some station transmits one successfully at least every ${DEADLINE_MS} ms.`,
  start(context, verdict) {
    let waiting = 0
    let stalledNs = 0
    let lastNs = 0
    const advance = (time: number): void => {
      if (waiting > 0) stalledNs += time - lastNs
      lastNs = time
      if (stalledNs <= DEADLINE_MS * 1e6) return
      stalledNs = 0
      verdict.broken(`Frames waited for ${DEADLINE_MS} ms, and none got through.`)
    }
    context.on(['frameQueued', 'frameDone'], (record) => {
      advance(record.time)
      waiting += record.type === 'frameQueued' ? 1 : -1
      if (record.type !== 'frameDone' || record.outcome !== 'sent') return
      stalledNs = 0
      verdict.met(true)
      verdict.exercised()
    })
    return advance
  },
}
