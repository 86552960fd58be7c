import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  videoCaptured: [3500, 'point', 'message'], // entity camera; a frame; b 1 for a key frame
  videoResent: [3501, 'point', 'message'], // entity camera; a frame; b packet
  videoDelivered: [3502, 'point', 'message'], // entity player; a frame; b µs since its capture
  videoDecoding: [3503, 'point', 'message'], // entity decoder; a frame
  videoDecoded: [3504, 'point', 'message'], // entity decoder; a frame; b 1 for a key frame
  videoDue: [3505, 'point', 'transaction', NUMBER, STRING], // entity display; a frame; b string: played, damaged or missed
  playoutStarted: [3506, 'point', 'transaction'], // entity display; a frames; b ms at which frame 1 is due
  filmOpened: [3550, 'point', 'transaction', ENTITY], // entity viewer; a entity: server; b period in µs
  filmAdmitted: [3551, 'point', 'transaction', ENTITY], // entity server; a entity: viewer; b µs reserved per period, for all streams
  filmReadBegan: [3552, 'point', 'message', ENTITY], // entity server; a entity: viewer, or itself for a bulk read; b block
  filmReadEnded: [3553, 'point', 'message'], // entity server; a 1 good, 0 error
  filmBuffered: [3554, 'point', 'message'], // entity viewer; a block; b KB in it
  filmPlaying: [3555, 'point', 'message'], // entity viewer; a block
  filmStarved: [3556, 'point', 'transaction'], // entity viewer; a the block that is missing
  filmClosed: [3557, 'point', 'transaction', NUMBER, STRING], // entity viewer; b string: finished, refused or failed
} as const satisfies KindTable

/** 25 frames per second. Frame n is captured at n times this. */
export const VIDEO_FRAME_NS = 40e6
