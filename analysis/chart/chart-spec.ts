import { oneOf, scalar, text } from '../schema-parts.ts'
import * as z from 'zod'
import { chartSizes, chartThemes } from './paper-look.ts'

/**
 * What a chart draws. `line`, `bar`, `scatter` and `heatmap` show the estimates of `summary.csv`; `ecdf`, `histogram`
 * and `box` show how the runs of `runs.csv` spread; `timeseries` shows the samples of `series.csv`.
 */
export const chartKinds = ['line', 'bar', 'scatter', 'ecdf', 'histogram', 'box', 'heatmap', 'timeseries'] as const
export type ChartKind = (typeof chartKinds)[number]

const factor = text('the name of a factor')
const scale = oneOf(['linear', 'log'])
const binCount = 'an integer from 2 to 200'

/** The shape of one chart in a study file. */
export const chartSchema = z.strictObject(
  {
    id: z
      .string({ error: 'a name for the files of the chart' })
      .regex(/^[A-Za-z0-9][\w.-]*$/, { error: 'a file name of letters, digits, "-", "_" and "."' })
      .describe('Base name of the files of the chart, without extension.'),
    title: text('a title (text)')
      .optional()
      .describe('Title of the chart. It is not drawn, but written into the SVG and the caption file.'),
    kind: oneOf(chartKinds),
    x: text('the name of a factor or metric').describe(
      'The x axis: a factor or, for line and scatter, a metric. For ecdf and histogram, the metric whose distribution is shown; for timeseries, the word time.',
    ),
    y: z
      .union([z.string(), z.array(text('the name of a metric')).min(1, { error: 'a list of names' })], {
        error: 'the name of a metric, or a list of names',
      })
      .optional()
      .describe(
        'The y axis: one or more metrics; those with the same unit share a panel unless "by" is given. For heatmap, a factor; for timeseries, a sampled series. Omit it for ecdf and histogram.',
      ),
    z: text('the name of a metric').optional().describe('Metric that a heat map shows as colour.'),
    by: factor.optional().describe('Factor whose levels become curves, or bars side by side.'),
    facet: factor.optional().describe('Factor whose levels become panels.'),
    where: z
      .record(
        z.string(),
        z.union([scalar('a level'), z.array(scalar('a level')).min(1)], { error: 'a level or a list of levels' }),
        { error: 'a map from factors to levels, such as { servers: 4 }' },
      )
      .optional()
      .describe('Keeps only the design points with these levels, such as { servers: [1, 4] }.'),
    xScale: scale.optional().describe('Scale of the x axis (default: linear). A log axis omits values <= 0.'),
    yScale: scale.optional().describe('Scale of the y axis (default: linear).'),
    zScale: scale.optional().describe('Colour scale of a heat map (default: linear).'),
    band: oneOf(['ci', 'none'])
      .optional()
      .describe('Whether to draw confidence intervals, as a band or error bars (default: ci).'),
    overlay: oneOf(['theory', 'none'])
      .optional()
      .describe('Whether to draw the closed-form results of the model (default: theory).'),
    bins: z
      .int({ error: binCount })
      .min(2, { error: binCount })
      .max(200, { error: binCount })
      .optional()
      .describe("Approximate number of bins of a histogram (default: Sturges' rule)."),
    labels: oneOf(['legend', 'direct'])
      .optional()
      .describe('How lines are labelled: legend (default), or direct, at their ends (single-panel charts only).'),
    size: oneOf(chartSizes).optional().describe('Figure width and font size (default: acm-column).'),
    theme: oneOf(chartThemes)
      .optional()
      .describe('Colour theme: light (default, in colour) or print (black, greys and hatching).'),
    xLabel: text('a label (text)').optional().describe('Label of the x axis (default: name and unit of x).'),
    yLabel: text('a label (text)').optional().describe('Label of the y axis (default: name and unit of y).'),
    caption: text('a caption (text)')
      .optional()
      .describe('First sentence of the caption; replications, interval method and seed are appended.'),
  },
  { error: 'a chart, such as { id: wait, kind: line, x: servers, y: meanWait }' },
)
/** The keys that a chart of a study file may have. */
export const chartKeys = Object.keys(chartSchema.shape) as readonly (keyof ChartSpec)[]

type DeepReadonly<T> = T extends object ? { readonly [K in keyof T]: DeepReadonly<T[K]> } : T
/** One chart, as declared under `charts:` in a study file. */
export type ChartSpec = DeepReadonly<z.infer<typeof chartSchema>>
