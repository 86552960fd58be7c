import { entity, flag, number, point, stored, text } from '../../simulation/trace/declaration.ts'

export const records = {
  videoCaptured: point(3500, 'message', 'camera', { frame: number(), isKeyFrame: flag() }),
  videoResent: point(3501, 'message', 'camera', { frame: number(), packet: number() }),
  videoDelivered: point(3502, 'message', 'player', {
    frame: number(),
    latencyUs: number('from capture to arrival; with reliable delivery, to delivery in order'),
  }),
  videoDecoding: point(3503, 'message', 'decoder', { frame: number() }),
  videoDecoded: point(3504, 'message', 'decoder', { frame: number(), isKeyFrame: flag() }),
  videoDue: point(3505, 'transaction', 'display', {
    frame: number(),
    outcome: text('played, damaged or missed'),
  }),
  playoutStarted: point(3506, 'transaction', 'display', {
    frames: number(),
    dueMs: number('when frame 1 is due'),
  }),
  filmOpened: point(3550, 'transaction', 'viewer', { server: entity(), periodUs: number() }),
  filmAdmitted: point(3551, 'transaction', 'server', {
    viewer: entity(),
    reservedUs: number('per period, for all streams'),
  }),
  filmReadBegan: point(3552, 'message', 'server', {
    viewer: entity('the server itself for a bulk read'),
    block: number(),
  }),
  filmReadEnded: point(3553, 'message', 'server', { isSuccess: flag() }),
  filmBuffered: point(3554, 'message', 'viewer', { block: number(), sizeKB: number() }),
  filmPlaying: point(3555, 'message', 'viewer', { block: number() }),
  filmStarved: point(3556, 'transaction', 'viewer', { block: number('the missing one') }),
  filmClosed: point(3557, 'transaction', 'viewer', {
    outcome: stored(text('finished, refused or failed'), 'b'),
  }),
}

/** 25 frames per second. Frame n is captured at n times this. */
export const VIDEO_FRAME_NS = 40e6
