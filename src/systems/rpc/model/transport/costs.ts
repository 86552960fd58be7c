/** Each preset is solved from two published figures: the null call and the bulk rate. */
import {
  frameBits,
  NETWORK_PRESETS,
  type NetworkPreset,
} from '../../../../simulation/hardware/ethernet/network-presets.ts'
import { AMOEBA } from '../../../../simulation/kernel/costs/amoeba-costs.ts'
import type { Origin, ProcessorPreset } from '../../../../simulation/kernel/costs/costs.ts'
import { presetFromBudget } from '../../../../simulation/kernel/costs/survey-costs.ts'
import { AMOEBA_DIALECT, BIRRELL_NELSON_DIALECT } from './dialect.ts'

const ETH10 = NETWORK_PRESETS.eth10 as NetworkPreset
const ETH3 = NETWORK_PRESETS.eth3 as NetworkPreset

/** Times are ns, one way. The receiver pays for each byte. */
function preset(
  name: string,
  label: string,
  origin: Origin,
  schedulingNs: number,
  protocolNs: number,
  nanosPerByte: number,
): ProcessorPreset {
  const base = presetFromBudget(
    { hardwareMicros: 0, schedulingMicros: schedulingNs / 1000, protocolMicros: protocolNs / 1000 },
    0,
    () => origin,
  )
  return {
    ...base,
    name,
    label,
    packetBytes: 64,
    fromInterface: { ...base.fromInterface, nanosPerByte },
    copyBytes: { ...base.copyBytes, nanosPerByte },
  }
}

/** The bulk rate fixes the cost of a packet; the rest of the null call is scheduling. */
function amoeba(): ProcessorPreset {
  const nullNs = 1.4e6
  const bulkBytes = 30_000
  const bulkNs = (bulkBytes / 677_000) * 1e9
  const copyNs = AMOEBA.copyBytes.nanosPerByte
  const { fragmentBytes, format } = AMOEBA_DIALECT
  const extraPackets = 2 * (Math.ceil(bulkBytes / fragmentBytes) - 1)
  const packetNs = (bulkNs - nullNs - bulkBytes * (8 * ETH10.bitNs + copyNs)) / extraPackets
  const headerNs = frameBits(ETH10, format.headerBytes) * ETH10.bitNs + format.headerBytes * copyNs
  const origin = { source: 'Amoeba: fitted to a null call of 1.4 ms and 677 KB/s', tag: '[ABS] †' }
  return {
    ...preset(
      'amoeba-rpc',
      'Amoeba RPC on the 68020',
      origin,
      nullNs / 2 - packetNs,
      packetNs - headerNs,
      copyNs,
    ),
    copyBytes: AMOEBA.copyBytes,
  }
}

/** The bulk rate fixes the cost of a byte. The even split of the null call is ours. */
function cedar(): ProcessorPreset {
  const byteNs = 8e9 / 2e6 - 8 * ETH3.bitNs
  const { headerBytes } = BIRRELL_NELSON_DIALECT.format
  const legNs = 1.097e6 / 2 - frameBits(ETH3, headerBytes) * ETH3.bitNs - headerBytes * byteNs
  const origin = {
    source: 'Birrell and Nelson 1984: fitted to a null call of 1,097 µs and 2 Mb/s',
    tag: 'F †',
  }
  return preset('rpc84', 'Cedar RPC on the Dorado', origin, legNs / 2, legNs / 2, byteNs)
}

export const PROCESSORS: readonly ProcessorPreset[] = [amoeba(), cedar()]
