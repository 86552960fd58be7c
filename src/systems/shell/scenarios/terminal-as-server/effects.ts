import {
  before,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'style',
    'server',
    [falls('framesPerLine')],
    'W echoes the keys and collects them itself, so only whole lines cross the network.',
  ),
  whenSet(
    'style',
    'circuit',
    [rises('framesPerLine'), before(is('style', 'server'))],
    'Every key travels to the program through the login host, and its echo travels back: four frames for each key.',
  ),
  whenSet(
    'style',
    'bitmap',
    [rises('displayMbps')],
    'The program draws the screen itself, so each key brings back pixels instead of a character.',
  ),
  whenChanged(
    'hosts',
    [follows('framesPerLine'), is('style', 'server')],
    'Each program keeps a request for a line waiting at W, which takes frames even while it has no input.',
  ),
  whenChanged(
    'hosts',
    [stays('framesPerLine'), is('style', 'circuit')],
    'Each keystroke and its echo cross the network, whichever host gets the line.',
  ),
  whenChanged(
    'lines',
    [opposes('framesPerLine'), is('style', 'server')],
    'The programs’ first requests are sent however few lines are typed, so the more lines there are, the smaller their share.',
  ),
  whenChanged(
    'lines',
    [stays('framesPerLine'), is('style', 'circuit')],
    'Each keystroke and its echo cross the network, so every line costs the same.',
  ),
  whenSet(
    'handover',
    'mid-line',
    [rises('linesLost'), isNot('style', 'server')],
    'The first keys have already gone to the editor when the user changes programs, so the line is split between the two.',
  ),
  whenSet(
    'handover',
    'mid-line',
    [stays('linesLost'), is('style', 'server')],
    'W still has the first half of the line when the focus moves, so the next program gets all of it.',
  ),
  whenSet(
    'handover',
    'between-lines',
    [falls('linesLost')],
    'The user changes programs only after Enter, so all the keys of a line go to the same one.',
  ),
]
