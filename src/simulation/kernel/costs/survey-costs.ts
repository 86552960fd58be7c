/** The cost budget for one small message in Mullender's 1988 survey, and presets that are divided the same way. */
import { type Origin, type ProcessorPreset, type Stage, stage } from './costs.ts'

/** The one-way cost of a message. */
export interface SurveyBudget {
  readonly hardwareMicros: number
  readonly schedulingMicros: number
  readonly protocolMicros: number
}

export const SURVEY_BUDGET: SurveyBudget = {
  hardwareMicros: 200,
  schedulingMicros: 250,
  protocolMicros: 250,
}
export const SURVEY_PACKET_BYTES = 100

const SURVEY: Origin = {
  source: 'Mullender 1988, Communication: 200 µs hardware, 250 µs scheduling, 250 µs protocol',
  tag: 'SEED †',
}

/** `wireNs` is one packet's wire time. A figure that the user has changed is no longer attributed to the survey. */
export function survey(budget: SurveyBudget, wireNs: number): ProcessorPreset {
  return presetFromBudget(budget, wireNs, (part) =>
    budget[part] === SURVEY_BUDGET[part]
      ? SURVEY
      : { source: `set by the reader; the survey has ${SURVEY_BUDGET[part]} µs`, tag: 'X' },
  )
}

/** Builds a preset from a budget, labelling each stage with the origin of its figure. */
export function presetFromBudget(
  { hardwareMicros, schedulingMicros, protocolMicros }: SurveyBudget,
  wireNs: number,
  originOf: (part: keyof SurveyBudget) => Origin,
): ProcessorPreset {
  const protocol = (name: string, micros: number): Stage => {
    const { source, tag } = originOf('protocolMicros')
    return stage(name, micros, true, source, tag)
  }
  const none = (name: string) => protocol(name, 0)
  const half = protocolMicros / 2
  const scheduling = originOf('schedulingMicros')
  const hardware = originOf('hardwareMicros')
  return {
    name: 'survey',
    label: 'Costs: the survey’s budget',
    packetBytes: SURVEY_PACKET_BYTES,
    interface: {
      name: 'interface, each end',
      nanos: Math.max(0, Math.round((hardwareMicros * 1000 - wireNs) / 2)),
      nanosPerByte: 0,
      onPath: true,
      source: `hardware time less the wire, half at each end: ${hardware.source}`,
      tag: hardware.tag,
    },
    send: none('Send'),
    reply: none('Reply'),
    copyMessage: none('copy message'),
    switch: stage('switch', schedulingMicros, true, scheduling.source, scheduling.tag),
    protocolOut: protocol('protocol out', half),
    protocolIn: protocol('protocol in', half),
    toInterface: none('to interface'),
    fromInterface: none('from interface'),
    afterSend: none('after Send'),
    afterReply: none('after Reply'),
    move: none('Move'),
    movePacket: protocol('packet of a move', half),
    segment: none('segment'),
    copyBytes: none('copy bytes'),
    afterMove: none('after packet'),
    afterMoved: none('after packet in'),
    afterSegment: none('after page'),
    afterSegmentReply: none('after page reply'),
    busyWaits: false,
  }
}
