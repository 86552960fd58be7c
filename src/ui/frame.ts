/**
 * The one frame scheduler. Whoever draws registers once; whoever changes something calls `invalidate`; every
 * view is then drawn in the same animation frame, in the order of registration, so all show the same instant.
 * What changes no instant is drawn in turn, a view a frame, so that no frame pays for all of them.
 */
type Draw = (now: number) => void

const draws: Draw[] = []
const names = new WeakMap<Draw, string>()
/** What moves the cursor comes first in every frame. */
const movers: Draw[] = []
let requested = 0
/** All views in the next frame. */
let together = false
/** Who waits for a frame of their own. */
const turns = new Set<Draw>()
/** Asked for anew while the views were being drawn in turn: each has its turn, and then all again. */
let again = false
/** Something is being done of which the views are told in turn. */
let telling = false
/** The next frame has new parts of the page to lay out. */
let layingOut = false
/** Whoever measures the page says so before its scripts run: each view's part of a frame is then in the browser's list. */
const measured = performance.getEntriesByName('measure-frames').length > 0

function drawOne(draw: Draw, now: number): void {
  const start = performance.now()
  try {
    draw(now)
  } catch (error) {
    // The other views are drawn all the same.
    console.error(error)
  }
  if (measured) performance.measure(`draw ${names.get(draw) ?? 'view'}`, { start })
}

/** ms of script that the views may take in every frame; the browser takes as long again to paint what they drew. */
const LIGHT_MS = 4
/** From one frame to the next but one, ms, less what a clock may be off. */
const NEXT_BUT_ONE_MS = 28
/**
 * What the views took lately, all of them together, and when they began last. One slow frame is enough to make room for the
 * next, as the first of a run that plays are, and it takes several fast ones to go back.
 */
let cost = 0
let drawnAt = 0

/**
 * A picture that takes half of every frame leaves no room for what else there is to do, and every other frame then comes
 * late: it is drawn in every second one, and all of them come in time.
 */
function run(now: number): void {
  requested = 0
  if (cost > LIGHT_MS && now - drawnAt < NEXT_BUT_ONE_MS) return request()
  const start = performance.now()
  drawDue(now)
  layingOut = false
  drawnAt = now
  const spent = performance.now() - start
  cost = Math.max(spent, cost + (spent - cost) / 8)
}

function drawDue(now: number): void {
  for (const move of movers) move(now)
  if (together) {
    together = false
    again = false
    turns.clear()
    for (const draw of [...draws]) drawOne(draw, now)
    return
  }
  const [draw] = turns
  if (!draw) return
  if (layingOut && draw !== draws[0]) return request()
  turns.delete(draw)
  drawOne(draw, now)
  if (turns.size === 0 && again) {
    again = false
    invalidateInTurn()
  }
  if (turns.size > 0) request()
}

function request(): void {
  if (requested === 0) requested = requestAnimationFrame(run)
}

export function invalidate(): void {
  if (telling) return invalidateInTurn()
  together = true
  request()
}

/** For what changes no instant on the screen, as when more of a long run has arrived. */
export function invalidateInTurn(): void {
  if (turns.size > 0) again = true
  else for (const draw of draws) turns.add(draw)
  request()
}

/** Whether a view waits for its turn. */
export function isDrawingInTurn(): boolean {
  return turns.size > 0
}

/** For the first that is seen of a run: all are drawn in turn, from the first on, whatever `act` asks for. */
export function tellInTurn(act: () => void): void {
  turns.clear()
  invalidateInTurn()
  telling = true
  try {
    act()
  } finally {
    telling = false
  }
}

/**
 * Something has been put on the page, which the next frame lays out and paints: that is this frame's turn, and a view that
 * waits for its own has the one after it. But not the first view, which is what the reader waits for.
 */
export function layOutInTurn(): void {
  layingOut = true
  request()
}

/** Registers a view, which is drawn in the next frame that is free; returns how to take it out again. */
export function onFrame(draw: Draw, name?: string): () => void {
  if (name !== undefined) names.set(draw, name)
  turns.add(draw)
  const leave = join(draws, draw)
  return () => {
    turns.delete(draw)
    leave()
  }
}

/** Registers what moves before any view is drawn. */
export function beforeFrame(move: Draw): () => void {
  return join(movers, move)
}

function join(list: Draw[], one: Draw): () => void {
  list.push(one)
  request()
  return () => {
    const at = list.indexOf(one)
    if (at >= 0) list.splice(at, 1)
  }
}
