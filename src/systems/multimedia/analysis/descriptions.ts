import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { hostName } from '../../../analysis/wording/names.ts'

export const descriptions = {
  videoCaptured: ({ frame, isKeyFrame }) =>
    `The camera captures ${isKeyFrame ? 'key' : 'difference'} frame ${frame}.`,
  videoResent: ({ frame }) => `The camera **retransmits** a packet of frame ${frame}.`,
  videoDelivered: ({ frame }) => `Frame ${frame} is delivered to the decoder.`,
  videoDecoding: ({ frame }) => `The decoder starts on frame ${frame}.`,
  videoDecoded: ({ frame }) => `Frame ${frame} is decoded.`,
  videoDue: ({ frame, outcome }) => `Frame ${frame} is due, and is **${outcome}**.`,
  playoutStarted: ({ dueMs }) => `Playout will start at ${dueMs} ms.`,
  filmOpened: ({ host }) => `${host} asks for a stream.`,
  filmAdmitted: ({ trace, viewer }) => `The server **admits** ${hostName(trace, viewer)}.`,
  filmReadBegan: ({ trace, entity, viewer, block }) =>
    `The server reads block ${block} for ${viewer === entity ? 'the bulk reader' : hostName(trace, viewer)}.`,
  filmReadEnded: ({ isSuccess }) => `The read ${isSuccess ? 'completes' : '**fails**'}.`,
  filmBuffered: ({ host, block }) => `${host} has received block ${block}.`,
  filmPlaying: ({ host, block }) => `${host} plays block ${block}.`,
  filmStarved: ({ host, block }) => `${host} **starves**: block ${block} is late.`,
  filmClosed: ({ host, outcome }) => `The stream of ${host} ends: ${outcome}.`,
} satisfies Descriptions
