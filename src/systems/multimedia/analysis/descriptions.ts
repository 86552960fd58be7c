import type { Descriptions } from '../../../analysis/descriptions.ts'
import { hostName } from '../../../analysis/names.ts'

export const descriptions = {
  videoCaptured: ({ frame, isKeyFrame }) =>
    `The camera captures ${isKeyFrame ? 'key' : 'difference'} frame ${frame}.`,
  videoResent: ({ frame }) => `The camera **retransmits** a packet of frame ${frame}.`,
  videoDelivered: ({ frame }) => `Frame ${frame} is delivered to the decoder.`,
  videoDecoding: ({ frame }) => `The decoder starts on frame ${frame}.`,
  videoDecoded: ({ frame }) => `Frame ${frame} is decoded.`,
  videoDue: ({ frame, outcome }) => `Frame ${frame} is due, and is **${outcome}**.`,
  playoutStarted: ({ dueMs }) => `Playout will start at ${dueMs} ms.`,
  filmOpened: ({ trace, entity }) => `${hostName(trace, entity)} asks for a stream.`,
  filmAdmitted: ({ trace, viewer }) => `The server **admits** ${hostName(trace, viewer)}.`,
  filmReadBegan: ({ trace, entity, viewer, block }) =>
    `The server reads block ${block} for ${viewer === entity ? 'the bulk reader' : hostName(trace, viewer)}.`,
  filmReadEnded: ({ isSuccess }) => `The read ${isSuccess ? 'completes' : '**fails**'}.`,
  filmBuffered: ({ trace, entity, block }) =>
    `${hostName(trace, entity)} has received block ${block}.`,
  filmPlaying: ({ trace, entity, block }) => `${hostName(trace, entity)} plays block ${block}.`,
  filmStarved: ({ trace, entity, block }) =>
    `${hostName(trace, entity)} **starves**: block ${block} is late.`,
  filmClosed: ({ trace, entity, outcome }) =>
    `The stream of ${hostName(trace, entity)} ends: ${outcome}.`,
} satisfies Descriptions
