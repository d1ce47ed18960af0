/** Representations of a value by media type; plain text is always present. */
export type Forms = Readonly<Record<string, string>> & { readonly 'text/plain': string }

/** `HTMLElement` if the caller compiles with the DOM library, otherwise `unknown`. */
type PageElement = typeof globalThis extends { HTMLElement: { prototype: infer Element } } ? Element : unknown

const jupyterDisplay = Symbol.for('Jupyter.display')
const inspect = Symbol.for('nodejs.util.inspect.custom')

/** A value that notebooks can display; each notebook uses its own protocol. */
export abstract class Shown {
  protected abstract forms(): Forms

  /** The value as HTML, with all text escaped. */
  abstract html(): string

  /**
   * The value as a DOM element, for web pages and browser notebooks such as Observable.
   * @throws outside a browser
   */
  node(): PageElement {
    const { document } = globalThis as { document?: { createElement(name: string): { innerHTML: string } } }
    if (document === undefined) throw new Error('node() needs a browser document; use html() to get the HTML text.')
    const element = document.createElement('div')
    element.innerHTML = this.html()
    return element as PageElement
  }

  /** Called by Deno's Jupyter kernel. */
  [jupyterDisplay](): Forms {
    return this.forms()
  }

  /** Called by IJavascript. */
  _toMime(): Forms {
    return this.forms()
  }

  /** Called by `console.log`, and so by tslab. */
  [inspect](): string {
    return this.forms()['text/plain']
  }
}
