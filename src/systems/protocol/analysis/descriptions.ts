import {
  driftWords,
  jumpWords,
  linkWords,
} from '../../../analysis/wording/describe-intervention.ts'
import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import { capital, frameName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  handlerRan: ({ trace, host, handler, message }) =>
    `${host} runs **${handler}**${message < 0 ? '' : ` for ${frameName(trace, message)}`}.`,
  linesExecuted: ({ host, lines }) =>
    `${host} has executed ${lines ? `lines ${lines.replaceAll(',', ', ')}` : 'no code'}.`,
  messageSent: ({ host, message, fields }) =>
    `${host} sends **${message.toUpperCase()}**${fields && ` with ${fields}`}.`,
  messageAddressed: ({ trace, entity, line, receivers }) =>
    `Line ${line} sends ${frameName(trace, entity)} to ${receivers.replaceAll(',', ', ')}.`,
  messageUnsent: ({ host, label, receivers }) =>
    `${host} crashes before it can send ${literal(label)} to ${receivers.replaceAll(',', ', ')}.`,
  nodeMarked: ({ host, label }) => `${host}: ${label}.`,
  nodePaused: ({ host, isPaused }) => `${host} **${isPaused ? 'pauses' : 'resumes'}**.`,
  linkChanged: ({ link, isUp }) =>
    `${capital(linkWords(link))} **${isUp ? 'is repaired' : 'fails'}**.`,
  clockDrifted: ({ host, ppm }) => `The clock of ${host} begins to run **${driftWords(ppm)}**.`,
  clockJumped: ({ host, us }) => `The clock of ${host} **jumps** ${jumpWords(us)}.`,
  protocolFailed: ({ line, error }) =>
    `The protocol has an **error** in line ${line}. ${error.replace(/\.?$/, '.')}`,
  messageDrawn: ({ trace, entity, label }) => `${frameName(trace, entity)} is drawn as ${label}.`,
  cardDrawn: ({ host }) => `The card of ${host} changes.`,
  figureDrawn: ({ figure }) => `The figure ${figure} changes.`,
} satisfies Descriptions
