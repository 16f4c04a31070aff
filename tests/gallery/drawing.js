/**
 * Describes the diagrams of a page, with one line for each visible shape or text:
 *
 *     circle 410 220 96 96 | fill #fdeccf stroke #d97706 3px
 *
 * The numbers are a shape's box, or a text's anchor and size, in pixels from the diagram's corner. A line or a path
 * adds a point on its way. Nothing here depends on how a glyph is drawn.
 */
{
  const SHAPES = "circle, ellipse, line, path, polygon, polyline, rect, use";
  /** Definitions, words for screen readers, and tips that come and go on a timer. */
  const LEFT_OUT =
    "defs, clipPath, mask, marker, pattern, symbol, title, desc, .hidden, .legend, .click-hint";

  // Our fonts lack some symbols. Measure each as a letter, so that the system's fonts can't move a label.
  const { measureText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.measureText = function (text) {
    return measureText.call(this, String(text).replace(/[^ -ÿ‘’“”…\p{Cf}]/gu, "N"));
  };

  const pen = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  const rounded = (number) => Number(number.toFixed(2));

  /** Return a colour in hex, because browsers differ in how they write a mixed one. */
  const colourOf = (paint) => {
    if (paint === "none") return "";
    if (paint.startsWith("url")) return "pattern";
    pen.clearRect(0, 0, 1, 1);
    pen.fillStyle = paint;
    pen.fillRect(0, 0, 1, 1);
    const alpha = pen.getImageData(0, 0, 1, 1).data[3];
    if (alpha === 0) return "";
    // A canvas keeps too few digits of a translucent colour.
    pen.fillStyle = `rgb(from ${paint} r g b / 1)`;
    pen.fillRect(0, 0, 1, 1);
    const channels = [...pen.getImageData(0, 0, 1, 1).data.slice(0, 3), ...(alpha < 255 ? [alpha] : [])];
    return `#${channels.map((each) => each.toString(16).padStart(2, "0")).join("")}`;
  };

  /** Yield an element and its descendants, if they can be seen, in the order of painting. */
  const visibleIn = function* (element, outerOpacity) {
    const style = getComputedStyle(element);
    const opacity = outerOpacity * Number(style.opacity);
    if (style.display === "none" || opacity === 0 || element.matches(LEFT_OUT)) return;
    const matrix = element.getScreenCTM?.();
    if (matrix && matrix.a * matrix.d === matrix.b * matrix.c) return; // It's scaled to nothing.
    const texts = [...element.childNodes].filter((node) => node instanceof Text);
    const words = texts
      .map(({ data }) => data)
      .join("")
      .replace(/\s+/g, " ")
      .trim();
    if (style.visibility === "visible") {
      if (element instanceof HTMLElement) {
        yield {
          element,
          style,
          opacity,
          words,
          fill: words && colourOf(style.color),
          background: colourOf(style.backgroundColor),
        };
      } else if (words || element.matches(SHAPES)) {
        const fill = element.matches("line") ? "" : colourOf(style.fill);
        yield { element, style, opacity, words, fill, stroke: colourOf(style.stroke) };
      }
    }
    for (const child of element.children) yield* visibleIn(child, opacity);
  };

  /** Return a text's anchor in the window, raised to the middle of its letters. */
  const anchorOf = ({ element, style }) => {
    const text = element.closest("text");
    const [x, y, dx, dy] = ["x", "y", "dx", "dy"].map(
      (name) => (element[name]?.baseVal[0] ?? text[name].baseVal[0])?.value ?? 0,
    );
    return new DOMPoint(x + dx, y + dy - parseFloat(style.fontSize) / 3).matrixTransform(text.getScreenCTM());
  };

  const placeOf = (mark, frame) => {
    const { element, style, words } = mark;
    if (element instanceof HTMLElement) return [];
    const matrix = element.getScreenCTM();
    const inFrame = ({ x, y }) => [x - frame.x, y - frame.y];
    if (words)
      return [...inFrame(anchorOf(mark)), parseFloat(style.fontSize) * Math.hypot(matrix.a, matrix.b)];
    const { x, y, width, height } = element.getBBox();
    const [from, to] = [new DOMPoint(x, y), new DOMPoint(x + width, y + height)].map((each) =>
      each.matrixTransform(matrix),
    );
    const box = [...inFrame(from), to.x - from.x, to.y - from.y];
    const length = element.matches("line, path, polygon, polyline") ? element.getTotalLength() : 0;
    // Not a simple fraction, which could fall on the jump between two equal strokes.
    return length
      ? [...box, ...inFrame(element.getPointAtLength(length * 0.37).matrixTransform(matrix))]
      : box;
  };

  const covers = ({ element, style, fill, opacity }, point) =>
    fill.length === "#rrggbb".length &&
    opacity * Number(style.fillOpacity) === 1 &&
    element.isPointInFill?.(point.matrixTransform(element.getScreenCTM().inverse()));

  const paintOf = ({ style, opacity, fill, stroke, background }) => [
    background && `background ${background}`,
    fill && `fill ${fill}`,
    fill && style.fillOpacity !== "1" && rounded(Number(style.fillOpacity)).toString(),
    stroke && `stroke ${stroke} ${rounded(parseFloat(style.strokeWidth))}px`,
    stroke && style.strokeOpacity !== "1" && rounded(Number(style.strokeOpacity)).toString(),
    stroke && style.strokeDasharray !== "none" && "dashed",
    stroke && style.markerEnd !== "none" && "arrow",
    opacity < 1 && `opacity ${rounded(opacity)}`,
  ];

  const letteringOf = (mark, later) => {
    const { element, style, words } = mark;
    if (!words) return [];
    const anchor = element instanceof SVGElement && anchorOf(mark);
    return [
      style.fontFamily.split(",")[0].replaceAll('"', ""),
      style.fontWeight,
      anchor && style.textAnchor,
      style.textDecorationLine !== "none" && style.textDecorationLine,
      anchor && later.some((each) => covers(each, anchor)) && "covered",
      `| ${words}`,
    ];
  };

  /** A rectangle without a width or a height isn't painted, and browsers disagree about where it is. */
  const hasExtent = (element) =>
    element.matches("rect")
      ? element.getBBox().width * element.getBBox().height > 0
      : !element.getTotalLength || element.getTotalLength() > 0;

  const describe = (host) => {
    const frame = host.getBoundingClientRect();
    const marks = [...visibleIn(host, 1)].filter(
      ({ element, words, fill, stroke, background }) =>
        (fill || stroke || background) && (words || hasExtent(element)),
    );
    const lines = marks.map((mark, position) => {
      const paint = [...paintOf(mark), ...letteringOf(mark, marks.slice(position + 1))].filter(Boolean);
      return [mark.element.localName, ...placeOf(mark, frame).map(Math.round), "|", ...paint].join(" ");
    });
    return [`diagram ${Math.round(frame.width)} ${Math.round(frame.height)} | box`, ...lines];
  };

  window.describeDiagrams = async (selector) => {
    await document.fonts.ready;
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    for (const animation of document.getAnimations()) {
      if (animation.effect.getComputedTiming().endTime === Infinity) animation.cancel();
      else if (animation.playState === "running") animation.finish();
    }
    return [...document.querySelectorAll(selector)]
      .filter((host) => host.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .flatMap(describe);
  };
}
