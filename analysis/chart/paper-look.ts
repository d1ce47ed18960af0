import { AnalysisError } from '../errors.ts'

/** Colours for screen and colour print, or black, greys and hatching. */
export const chartThemes = ['light', 'print'] as const
export type ChartTheme = (typeof chartThemes)[number]

/** How large a chart and its letters are on paper. */
export interface PaperSize {
  /** In points of 1/72 inch. */
  readonly width: number
  /** Font size of axis titles, in points. It equals the caption size of the document class. */
  readonly titleSize: number
  /** Font size of tick labels, legend and panel titles, in points. */
  readonly labelSize: number
}

/** Points of TeX, of which 72.27 make an inch, as points of SVG and PDF, of which 72 do. */
function texPoints(length: number): number {
  return Math.round((length * 7200) / 72.27) / 100
}

/**
 * The widths of columns and pages, so that `\includegraphics{wait.pdf}` fits without being scaled, with letters as large
 * as those of the captions around. A name ends in `-wide` for two columns.
 * @source `\columnwidth`, `\textwidth` and caption size of acmart (sigconf), IEEEtran (conference), llncs and usenix-2020-09.
 */
export const paperSizes = {
  'acm-column': { width: texPoints(241.147), titleSize: 9, labelSize: 8 },
  'acm-wide': { width: texPoints(506.295), titleSize: 9, labelSize: 8 },
  'ieee-column': { width: texPoints(252), titleSize: 8, labelSize: 7.5 },
  'ieee-wide': { width: texPoints(516), titleSize: 8, labelSize: 7.5 },
  lncs: { width: texPoints(347.124), titleSize: 9, labelSize: 8 },
  usenix: { width: texPoints(241.021), titleSize: 9.5, labelSize: 8.5 },
  'usenix-wide': { width: texPoints(505.89), titleSize: 9.5, labelSize: 8.5 },
  // 13⅓ by 7.5 inches, with labels of 20 points.
  slide: { width: 384, height: 216, titleSize: 9, labelSize: 8, font: 'sans', zoom: 2.5 },
} as const satisfies Record<string, Omit<Look, 'theme'>>
export type ChartSize = keyof typeof paperSizes
export const chartSizes = Object.keys(paperSizes) as [ChartSize]

/** The smallest text that can be read in print, in points. */
export const smallestFont = 5

/** Like Times, or like Helvetica. */
export const chartFonts = ['serif', 'sans'] as const
export type ChartFont = (typeof chartFonts)[number]

const pointsPer: Readonly<Record<string, number>> = { pt: 1, in: 72, cm: 72 / 2.54, mm: 72 / 25.4 }

/** A length such as `8cm` in points, in which a bare number is too; NaN for any other text. */
export function pointsOf(length: number | string): number {
  const [, digits, unit = 'pt'] = /^(\d+(?:\.\d+)?) ?(pt|in|cm|mm)?$/.exec(String(length)) ?? []
  return Math.round(100 * Number(digits) * pointsPer[unit]!) / 100
}

/** How a chart looks on paper: its width and letters, in points, and whether it has colours. */
export interface Look extends PaperSize {
  readonly theme: ChartTheme
  /** Default: serif. */
  readonly font?: ChartFont | undefined
  /** With the legend; absent where it follows from the width. */
  readonly height?: number | undefined
  /** How much the finished drawing is enlarged, with its lines and markers. The other lengths are those before. Default: 1. */
  readonly zoom?: number
  /** The least height of the inside of a panel. Default: 24. */
  readonly lowestPanel?: number
}

/** The keys of a chart or figure that decide its look. */
export interface LookKeys {
  readonly size?: ChartSize | undefined
  readonly theme?: ChartTheme | undefined
  readonly font?: ChartFont | undefined
  readonly fontSize?: number | undefined
  readonly width?: number | string | undefined
  readonly height?: number | string | undefined
}

/** The look that a chart asks for; the column of an ACM paper, in colours, when it does not. */
export function lookOf({ size = 'acm-column', theme = 'light', font, fontSize, width, height }: LookKeys): Look {
  const preset: Omit<Look, 'theme'> = paperSizes[size]
  const { zoom = 1 } = preset
  return {
    ...preset,
    theme,
    ...(font !== undefined && { font }),
    ...(fontSize !== undefined && { titleSize: fontSize / zoom, labelSize: fontSize / zoom }),
    ...(width !== undefined && { width: pointsOf(width) / zoom }),
    ...(height !== undefined && { height: pointsOf(height) / zoom }),
  }
}

/** The look that a chart asks for and, for a slide, those with ever smaller text on the same page. */
export function looksOf(keys: LookKeys): Look[] {
  const look = lookOf(keys)
  const { zoom = 1, width, height } = look
  const smaller = keys.fontSize === undefined ? [2, 1.6, 1.25, 1].filter((one) => one < zoom) : []
  const at = (less: number): Look => ({
    ...look,
    zoom: less,
    width: (width * zoom) / less,
    height: (height! * zoom) / less,
  })
  return [look, ...smaller.map(at)]
}

/**
 * A layout in the first of these looks that has room for it.
 * @param layOut Throws an AnalysisError if a look has none.
 */
export function firstWithRoom<T>(keys: LookKeys, layOut: (look: Look) => T): [Look, T] {
  const looks = looksOf(keys)
  for (const look of looks.slice(0, -1)) {
    try {
      return [look, layOut(look)]
    } catch (problem) {
      if (!(problem instanceof AnalysisError)) throw problem
    }
  }
  return [looks.at(-1)!, layOut(looks.at(-1)!)]
}

/** The attributes of an SVG document that give its size. */
export function pageSize({ width, zoom = 1 }: Look, height: number): string {
  const onPaper = (length: number): string => `${Math.round(100 * zoom * length) / 100}pt`
  return `width="${onPaper(width)}" height="${onPaper(height)}" viewBox="0 0 ${width} ${height}"`
}
