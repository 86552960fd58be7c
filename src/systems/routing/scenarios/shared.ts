/** The machines of the internetwork scenarios. */
import type { HostSpec } from '../../../scenario/document/document.ts'

export function host(name: string, role: string, network: string, metre = 0): HostSpec {
  return { name, role, network, metre, processor: 'amoeba', buffers: 32 }
}
