/** The page's interface to Inspect. */

type DockTabName = "narration" | "requests" | "logs" | "charts" | "promises" | "events";

interface Page {
  /** Show a tab, or close Inspect if it's shown. Without a tab, open or close Inspect. */
  toggleInspect(tab?: DockTabName): void;
}
