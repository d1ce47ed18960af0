/** By page and anchor: the tasks and questions that a section answers, with semicolons between them. */
export type Entries = Readonly<Record<string, Readonly<Record<string, string>>>>
