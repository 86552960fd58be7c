import {
  breaks,
  type Effect,
  falls,
  follows,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'comparison',
    'off',
    [breaks('no-lost-update')],
    'The directory server sets the name whatever it refers to. The later editor started from the old version, so its file lacks the other’s edit.',
  ),
  whenSet(
    'comparison',
    'on',
    [falls('lostUpdates')],
    'A swap succeeds only if the name still refers to the version that the editor read. The loser repeats its edit on the new version.',
  ),
  whenChanged(
    'editors',
    [follows('swapsRefused')],
    'All editors start from the same version, and only one swap can succeed on it. The others repeat their edits, and compete again.',
  ),
  whenChanged(
    'editors',
    [follows('lostUpdates')],
    'All editors start from the same version, and each unconditional swap replaces the one before. Only the last edit survives.',
  ),
  whenChanged(
    'servers',
    [follows('updateMs'), { never: { kind: 'crash' } }],
    'With two directory servers, a swap is acknowledged only after the other server has been told of it too.',
  ),
]
