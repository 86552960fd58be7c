/**
 * A moving frame in the Rules tab against one in the Diagram, from the start of two-phase commit and during a write in Raft's
 * Sandbox. It then compares that Sandbox's 200th write with its first. Needs dist/.
 */
import type { Browser } from '@playwright/test'
import { LIMITS } from '../src/scenario/document/limits.ts'
import { libraryDocument } from '../src/scenario/registry/catalogue.ts'
import { signLink } from '../src/sharing/links/signed.ts'
import { withBrowser } from './browser.ts'
import { movingFrameMs, pageForFrames, pressPlay } from './frames.ts'
import { linkAfter } from './raft-sandbox.ts'
import { detail, limitedRatio, median } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 3)
/** The seconds of watching between the writes of a full Sandbox, and after the last. */
const GAP = 4
const LEFT = 60

const COMMIT = signLink(`p.two-phase-commit@${libraryDocument('two-phase-commit').revision}!t=0`)
/** Both Sandboxes open at their last write. */
const FIRST_WRITE = linkAfter(0, 1, 0, LEFT)
const LAST_WRITE = linkAfter(GAP * (LIMITS.actions - 1), LIMITS.actions, GAP * LIMITS.actions, LEFT)
const PLAYED = [
  ['two-phase commit', COMMIT, 'Rules'],
  ['two-phase commit', COMMIT, 'Diagram'],
  ['Raft’s Sandbox', FIRST_WRITE, 'Rules'],
  ['Raft’s Sandbox', FIRST_WRITE, 'Diagram'],
  ['Raft’s full Sandbox', LAST_WRITE, 'Rules'],
]

export default async function bench(): Promise<void> {
  await withBrowser(['dist'], (browser, [site]) => compareFrames(browser, site))
}

async function compareFrames(browser: Browser, site: string): Promise<void> {
  const times = PLAYED.map((): number[] => [])
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, [, link, tab]] of PLAYED.entries())
      times[i].push(await frameMs(browser, site + link, tab))
  const medians = times.map(median)
  for (const [i, [name, , tab]] of PLAYED.entries())
    detail(`A frame of ${name}, ${tab}`, `${medians[i].toFixed(1)} ms`)
  const [commit, commitDiagram, raft, raftDiagram, full] = medians
  limitedRatio('A frame of two-phase commit, Rules against Diagram', commit / commitDiagram, 1)
  limitedRatio('A frame of Raft’s Sandbox, Rules against Diagram', raft / raftDiagram, 1)
  limitedRatio(
    `A frame with Rules after ${LIMITS.actions} actions, against the first`,
    full / raft,
    2,
  )
}

async function frameMs(browser: Browser, link: string, tab: string): Promise<number> {
  const page = await pageForFrames(browser, link)
  await page.locator('[data-settled="true"]').waitFor()
  await page.getByRole('button', { name: tab, exact: true }).click()
  if (tab === 'Rules') await page.locator('[data-type="rule"]').first().waitFor()
  return movingFrameMs(page, pressPlay)
}
