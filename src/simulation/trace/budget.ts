/** The parts of the survey's latency budget that the kernels spend. The third part is the hardware. */
export type KernelPart = 'protocol' | 'scheduling'

/** Kernel stages on the critical path of a small message, excluding the context switch. */
const PROTOCOL_STAGES = new Set([
  'Send',
  'Reply',
  'copy message',
  'protocol out',
  'protocol in',
  'to interface',
  'from interface',
])

export function budgetPartOf(stage: string): KernelPart | undefined {
  if (stage === 'switch') return 'scheduling'
  return PROTOCOL_STAGES.has(stage) ? 'protocol' : undefined
}
