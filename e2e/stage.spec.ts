// The declared stage, in a Python protocol and in a TypeScript system.
import { readFileSync } from 'node:fs'
import type { Locator } from '@playwright/test'
import { PHONE } from './lessons/phone.ts'
import { LAPTOP, waitUntilSettled, walkLesson } from './lessons/walk.ts'
import { type AppPage, expect, test } from './page.ts'
import { button, menuOf } from './pointing.ts'
import { activeSteps, libraryDocument } from './product.ts'

test.use({ viewport: LAPTOP, reducedMotion: 'reduce', keepsApp: true })

const LESSONS = {
  'raft-election': ['S1', 'S2', 'S3', 'S4', 'S5'],
  'two-phase-commit': ['C', 'P1', 'P2', 'P3'],
}
const MACHINES = '[data-stage] [data-machine]'

type Places = Record<string, number[]>

const placesOf = (app: AppPage): Promise<Places> =>
  app.picture.locator(MACHINES).evaluateAll((machines) =>
    Object.fromEntries(
      machines.map((machine) => {
        const { x, y, width, height } = machine.getBoundingClientRect()
        return [machine.dataset.machine, [x, y, width, height]]
      }),
    ),
  )

/** Matches within half a pixel, because a picture's size is rounded to whole ones. */
const near = (places: Places): object =>
  Object.fromEntries(
    Object.entries(places).map(([name, box]) => [name, box.map((px) => expect.closeTo(px, 0))]),
  )

/** Steps through the events until a message travels on the stage. */
async function travellingMessage(app: AppPage): Promise<Locator> {
  const message = button(app.picture.locator('[data-stage]'), /^On the network/).first()
  for (let i = 0; i < 40 && !(await message.isVisible()); i++) {
    await button(app.page, 'Next event').click()
    await waitUntilSettled(app.page)
  }
  return message
}

for (const [id, names] of Object.entries(LESSONS))
  test.describe(id, () => {
    test.beforeEach(({ app }) => app.openLesson(id))

    test('machines keep their places beside the Timeline, also on a phone, and between steps', async ({
      app,
      page,
    }) => {
      let places = {}
      for (const size of [PHONE, LAPTOP]) {
        await page.setViewportSize(size)
        await waitUntilSettled(page)
        await app.openControls()
        places = near(await placesOf(app))
        expect(Object.keys(places)).toEqual(names)
        await app.tab('Timeline')
        await expect.poll(() => placesOf(app)).toEqual(places)
        await app.tab('Diagram')
      }
      // A comparison and the takeaway's figure may fill the picture.
      const lesson = libraryDocument(id)
      const comparisons = activeSteps(lesson).flatMap(({ compare, title }) =>
        compare ? title : [],
      )
      await waitUntilSettled(page)
      const usual = await placesOf(app)
      for await (const { title } of walkLesson(page))
        if (title === 'The election, rule by rule')
          // These rules need more width than the history, so the ring gives way to the left.
          for (const [name, [x]] of Object.entries(await placesOf(app)))
            expect(x, name).toBeLessThan(usual[name][0])
        else if (![...comparisons, lesson.takeaway.title].includes(title))
          expect(await placesOf(app), title).toEqual(places)
    })

    test('a machine and a travelling message open by pointer and by keyboard, and the dark theme has no finding', async ({
      app,
      page,
    }) => {
      const message = await travellingMessage(app)
      const machines = app.picture.locator(MACHINES)
      await machines.first().click()
      await expect(menuOf(app)).toHaveAccessibleName(new RegExp(names[0]))
      await machines.first().press('ArrowRight')
      await page.keyboard.press('Enter')
      await expect(menuOf(app)).toHaveAccessibleName(new RegExp(names[1]))
      await page.keyboard.press('Escape')
      await machines.first().click({ button: 'right' })
      await expect(button(menuOf(app), 'Crash it')).toBeVisible()
      for (const open of [() => message.click(), () => message.press('Enter')]) {
        await page.keyboard.press('Escape')
        await expect(menuOf(app)).toBeHidden()
        await open()
        await expect(button(menuOf(app), /^(Lose|Drop)/).first()).toBeVisible()
      }
      for (const key of ['Escape', 't']) await page.keyboard.press(key)
      await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
      expect(await app.findings()).toEqual([])
      await app.tab('Timeline')
      expect(await app.findings()).toEqual([])
    })

    test('the stage is in a saved picture and in each step of the handout', async ({
      app,
      page,
    }) => {
      await page.evaluate('window.print = () => {}')
      await page.keyboard.press('s')
      await app.exports()
      const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'SVG').click()])
      const svg = readFileSync(await file.path(), 'utf8')
      // The cards, which replace a stage that has no room, do not have this mark.
      expect(svg).toContain('data-stage=')
      for (const name of names) expect(svg).toContain(`data-machine="${name}"`)
      expect(svg).not.toMatch(/var\(|(fill|stroke)=""/)
      await button(page, 'Print a handout').click()
      const pictures = page.locator('.handout section > svg')
      await expect(pictures.first()).toBeAttached()
      for (const picture of await pictures.all()) {
        await expect(picture.locator(MACHINES)).toHaveCount(names.length)
      }
    })
  })
