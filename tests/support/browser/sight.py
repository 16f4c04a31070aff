"""Checks for people who zoom in, force their own colours or follow the focus. They work on any page."""

from __future__ import annotations

from playwright.sync_api import Page

from tests.support.browser.looks import sideways

SHORT = [(320, 256), (640, 512), (844, 390), (960, 470)]
"""Windows at 400% and 200% of 1280 × 1024, a phone held sideways, and 200% of a large monitor."""
DIAGRAM_MIN_PX = 180
STOPS_MAX = 70
PLAIN_PAGES = [
    "/lessons",
    "/glossary",
    "/interview",
    "/interview/sheet",
    "/interview/drill",
    "/outages",
    "/challenges",
    "/practice",
    "/practice/failover-loss?n=2",
    "/experiments",
    "/systems",
    "/systems/mistakes",
    "/compare",
    "/compare/own",
    "/teach",
    "/teach/homework",
    "/homework",
    "/teach/replication-in-50-minutes",
    "/manual",
    "/manual/teaching",
]

NAME = """const name = (each) => `${each.localName}#${each.id}.${each.classList[0] ?? ''} `
  + (each.ariaLabel ?? each.textContent).trim().replace(/\\s+/g, ' ').slice(0, 30);
const isShown = (each) => each.checkVisibility({ visibilityProperty: true, opacityProperty: true })
  && getComputedStyle(each).clipPath !== 'inset(50%)';"""

CRAMPED = f"""() => {{ {NAME}
  const faults = [];
  const root = document.querySelector('dialog:modal') ?? document.body;
  for (const each of [root, ...root.querySelectorAll(':not(svg *)')].filter(isShown)) {{
    const style = getComputedStyle(each);
    const {{ width, height, top, bottom }} = each.getBoundingClientRect();
    const isWindow = each.matches('dialog, [popover]');
    const isPinned = style.position === 'fixed' || (style.position === 'sticky' && !each.closest('table, [role=grid]'));
    if (isPinned && !isWindow && style.pointerEvents !== 'none' && width > innerWidth * 0.7 && height > 8)
      faults.push(`${{name(each)}} is pinned over the page`);
    if (isWindow && (top < 0 || bottom > innerHeight + 1)) faults.push(`${{name(each)}} is out of the window`);
    if (each.matches('.diagram:not(.wall-frame *, .help *, .thumbnail *)') && height < {DIAGRAM_MIN_PX}) faults.push(`${{name(each)}} is ${{height}} px high`);
    const hidden = each.scrollHeight - each.clientHeight;
    if (hidden > 40 && height > 0 && /auto|scroll/.test(style.overflowY) && height < innerHeight * 0.45 && !each.matches('textarea'))
      faults.push(`${{name(each)}} scrolls in ${{height}} px`);
    if (hidden > 4 && each === root && style.overflowY === 'hidden') faults.push(`${{name(each)}} is cut off`);
  }}
  return faults;
}}"""

COVERED = f"""async () => {{ {NAME}
  const focused = document.activeElement;
  if (focused === document.body || focused.wasVisited) return null;
  focused.wasVisited = true;
  const control = focused.labels?.[0]?.contains(focused) ? focused.labels[0] : focused;
  const picture = control.closest('.diagram');
  const fault = () => {{
    let cover = null;
    if (picture && getComputedStyle(control.closest('svg > *') ?? control).opacity === '0') return 'left out';
    for (const box of control.getClientRects()) {{
      const [left, right] = [Math.max(box.left, 0), Math.min(box.right, innerWidth)];
      const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)];
      if (left > right || top > bottom) continue;
      cover = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
      if ((picture ?? control).contains(cover)) return '';
      if (cover?.closest('[role=tooltip]')?.id === focused.getAttribute('aria-describedby')) return '';
    }}
    return cover ? `under ${{name(cover)}}` : 'out of view';
  }};
  for (let frame = 0; frame < 5 && fault(); frame++) await new Promise(requestAnimationFrame);
  return fault() && `${{name(control)}} is ${{fault()}}`;
}}"""
"""JavaScript that says what hides the middle of the focused control, or null once Tab has come full circle."""

PAINTS = f"""() => {{ {NAME}
  const probe = document.body.appendChild(document.createElement('i'));
  const blank = ['transparent', 'Canvas', 'ButtonFace', 'Field', 'var(--paper)', 'var(--panel)'].map((colour) => {{
    probe.style.cssText = `forced-color-adjust: none; background: ${{colour}}`;
    return getComputedStyle(probe).backgroundColor;
  }});
  probe.remove();
  const fill = ({{ backgroundColor: colour, backgroundImage: image }}) =>
    (blank.includes(colour) || colour.endsWith(', 0)') ? '' : colour) + (image === 'none' ? '' : image);
  const line = (style, side) => style[`${{side}}Style`] === 'none' ? '' : ['Width', 'Style', 'Color'].map((part) => style[side + part]);
  const layers = (each) => [null, '::before', '::after'].map((part) => getComputedStyle(each, part))
    .filter((style, place) => place === 0 || style.content !== 'none');
  // Bold type doesn't count: it's too easy to miss.
  const look = (root) => String([root, ...root.querySelectorAll('*')].filter(isShown).flatMap(layers).map((style) =>
    [fill(style), style.color, style.content, style.boxShadow, style.textDecorationLine, line(style, 'borderBottom'), line(style, 'borderLeft')]));
  const shown = new Map();
  const all = [...document.querySelectorAll('body :not(svg, svg *)')];
  for (const [place, each] of all.entries()) {{
    const note = (what) => shown.set(`${{(each.key ??= place)}} ${{what}}`, `${{name(each)}}: ${{what}}`);
    if (each.matches('input:checked') && each.checkVisibility()) {{
      const style = getComputedStyle(each);
      const holder = each.closest('label')?.parentElement ?? each;
      const before = look(holder);
      each.checked = false;
      if (look(holder) !== before || (style.appearance !== 'none' && style.opacity !== '0')) note('checked');
      each.checked = true;
    }}
    if (!isShown(each)) continue;
    for (const state of ['aria-selected', 'aria-pressed', 'aria-checked', 'aria-current', 'data-mark']) {{
      const value = each.getAttribute(state);
      if (value === null || ['false', 'other'].includes(value)) continue;
      const before = look(each);
      each.removeAttribute(state);
      if (look(each) !== before) note(state);
      each.setAttribute(state, value);
    }}
    const [own, ...added] = layers(each);
    // The browser puts the paper's colour behind forced text.
    const isForced = matchMedia('(forced-colors: active)').matches && own.forcedColorAdjust === 'auto';
    if (each.matches('button:not(#switch-theme), a') && !(isForced && own.color === blank[1])) note('its words');
    if (fill(own) && (each.matches(':empty') || /--share/.test(each.getAttribute('style')))) note('its fill');
    if (added.some((style) => style.content === '""' && fill(style) !== fill(own) && (fill(style) || fill(own)))) note('its mark');
  }}
  return Object.fromEntries(shown);
}}"""
"""JavaScript that lists the states that change how an element looks, and the shapes that are only a fill."""


def cramped(page: Page) -> list[str]:
    """Return what makes a short window hard to use: pinned bars, a flat diagram, a slit that scrolls."""
    faults: list[str] = page.evaluate(CRAMPED)
    return faults + [f"the page is {extra} px too wide" for extra in [sideways(page)] if extra > 0]


def covered_stops(page: Page, keys: tuple[str, ...] = ("Tab", "Shift+Tab")) -> list[str]:
    """Tab through the page in both directions, and return the stops that can't be seen."""
    faults = []
    for key in keys:
        page.evaluate("for (const each of document.querySelectorAll('*')) delete each.wasVisited")
        misses = 0
        for _ in range(STOPS_MAX):
            page.keyboard.press(key)
            fault = page.evaluate(COVERED)
            misses += fault is None  # The first may be the browser's own stop, between the end and the start.
            if misses == 2:
                break
            if fault:
                faults.append(fault)
    return sorted(set(faults))


def lost_in_forced_colors(page: Page) -> list[str]:
    """Return the states and shapes that show in our colours, but not in forced ones."""
    usual = page.evaluate(PAINTS)
    page.emulate_media(forced_colors="active")
    forced = page.evaluate(PAINTS)
    page.emulate_media(forced_colors="none")
    return sorted({usual[key] for key in usual.keys() - forced.keys()})
