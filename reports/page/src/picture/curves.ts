// Curves on the time line of the picture, as steps: a value holds for its stretch.

import type { Curve, Curves } from "../data/curves";
import type { Page } from "../page";
import { Chart, axis_of_amounts, axis_of_times, colour_of } from "./chart";
import type { Frame, Palette } from "./frame";

const dashes = [[], [7, 3], [2, 2], [9, 3, 2, 3]];

/** Colour alone does not tell curves apart. */
export const stroke_of = (curve: Curve, index: number, colours: Palette) => ({
  colour: curve.is_trouble ? colours.bad : colour_of(index, colours),
  dash: dashes[index % dashes.length],
});

export class CurveChart extends Chart {
  protected readonly axis;
  /** The stretches in view. */
  private readonly first: number;
  private readonly shown: Curve[];

  constructor(
    page: Page,
    frame: Frame,
    private readonly curves: Curves,
  ) {
    super(page, frame);
    this.first = Math.max(0, Math.floor(frame.at(frame.start) / curves.step));
    const end = Math.ceil(frame.at(frame.start + frame.length) / curves.step);
    this.shown = curves.all.map((curve) => ({ ...curve, values: curve.values.slice(this.first, end) }));
    const values = this.shown.flatMap((curve) => curve.values.filter((value) => value !== null));
    this.axis = curves.are_times ? axis_of_times(values) : axis_of_amounts(values);
  }

  protected draw_values(context: CanvasRenderingContext2D, colours: Palette): void {
    const { frame } = this;
    // Zoomed in, a stretch is millions of pixels long, and each of its dashes would be worked out.
    const along = (stretch: number) => {
      const at = Math.min(this.page.run.end, (this.first + stretch) * this.curves.step);
      return Math.max(0, Math.min(frame.width, frame.along(at)));
    };
    context.lineWidth = 1.5;
    this.shown.forEach((curve, index) => {
      const { colour, dash } = stroke_of(curve, index, colours);
      context.strokeStyle = colour;
      context.setLineDash(dash);
      context.beginPath();
      curve.values.forEach((value, stretch) => {
        if (value === null) return;
        if (curve.values[stretch - 1] === null) context.moveTo(along(stretch), this.up(value));
        context.lineTo(along(stretch), this.up(value));
        context.lineTo(along(stretch + 1), this.up(value));
      });
      context.stroke();
    });
  }
}
