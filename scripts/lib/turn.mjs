/**
 * Decides which lessons, cases and answers are in the samples of `npm test` and `npm run test:slow`. `npm run release` adds
 * one. The number is committed, so that a commit that has passed its tests passes them again.
 */
export const TURN = 10
