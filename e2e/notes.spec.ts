// What a student who works alone relies on: the notes, the feedback on a wrong choice, and the way back next day.
import { expect, test } from './page.ts'
import { libraryDocument } from './product.ts'

test.use({ reducedMotion: 'reduce' })

const lesson = libraryDocument('two-phase-commit')
const stepOf = (id) => lesson.story.find((each) => each.id === id)
const opening = (text) => text.slice(0, 40)

test('a step’s note is one press away, and an answer opens its run @fast', async ({ app }) => {
  await app.openLesson(lesson.id)
  await app.playTo(stepOf('yes').title)
  await app.settled()
  await expect(app.story).not.toContainText(opening(stepOf('yes').note))
  await app.story.getByRole('button', { name: 'Notes' }).click()
  await expect(app.story).toContainText(opening(stepOf('yes').note))
  await expect(app.story).toContainText(opening(lesson.notes.problem))
  const [{ url }] = lesson.notes.readings
  await expect(app.story.getByRole('link', { name: url })).toHaveAttribute('href', url)
  const asked = lesson.notes.questions.find(({ suggestion }) => suggestion)
  await app.story.getByText(asked.question).click()
  expect(await app.findings()).toEqual([])
  await app.story.getByRole('button', { name: asked.suggestion.label }).click()
  await expect(app.story.getByRole('heading', { name: /abort/ })).toBeVisible()
})

test('a question hides its note, and feedback is not projected', async ({ app, page }) => {
  const { title, note, ask } = stepOf('participant-failure')
  const { choices } = lesson.predictions.find(({ id }) => id === ask)
  const wrong = choices.findIndex(({ feedback }) => feedback)
  await app.openLesson(lesson.id)
  await app.playTo(title)
  await app.settled()
  await page.keyboard.press('n')
  await expect(app.story).toContainText('Its note appears with the answer')
  await expect(app.story).not.toContainText(opening(note))
  await page.keyboard.press('n')
  await app.answer(wrong + 1)
  await expect(app.story).toContainText(choices[wrong].feedback)
  await page.keyboard.press('n')
  await expect(app.story).toContainText(opening(note))
  await page.keyboard.press('p')
  await page.keyboard.press('n')
  await expect(app.story.getByRole('heading', { name: 'The answer' })).toBeVisible()
  await expect(app.story).not.toContainText(choices[wrong].feedback)
  await expect(app.story.getByRole('button', { name: 'Notes' })).toHaveCount(0)
})

test('the gallery continues where the student stopped, until that is cleared', async ({
  app,
  page,
}) => {
  const { title } = stepOf('instant')
  await app.openLesson(lesson.id)
  await app.playTo(title)
  await app.settled()
  await page.goto('/blank')
  await app.open()
  const mark = page.getByRole('link', { name: `Continue ${lesson.title}` })
  await page.getByRole('button', { name: 'Clear your progress' }).click()
  await expect(mark).toHaveCount(0)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(mark).toBeAttached()
  expect(await app.findings()).toEqual([])
  await page.getByRole('link', { name: `Continue: ${lesson.title}` }).click()
  await expect(app.story.getByRole('heading', { name: title })).toBeVisible()
})
