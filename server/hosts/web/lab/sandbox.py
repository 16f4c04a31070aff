"""The frame in which a learner's code runs. It only starts the worker that the lab's page hands it.

Its origin is opaque, so it has no cookies and no storage. Its policy names no host, not even ours, and a
worker inherits that policy, so nothing in there can reach the network.
"""

from __future__ import annotations

import base64
import hashlib

# Inline, because allowing a script from our host would let the worker send requests there too.
# A host of plain files can't send `sandbox`, so the script refuses in a frame that isn't sandboxed.
_SCRIPT = """
onmessage = ({ source, data, ports }) => {
  if (source !== parent || origin !== "null") return;
  onmessage = null;
  const worker = new Worker(`data:text/javascript;charset=utf-8,${encodeURIComponent(data)}`, {
    type: "module",
  });
  worker.onerror = () => parent.postMessage("failed", "*");
  worker.postMessage(null, ports);
};
"""
_DIGEST = base64.b64encode(hashlib.sha256(_SCRIPT.encode()).digest()).decode()
_POLICY = (
    f"default-src 'none'; script-src 'sha256-{_DIGEST}' data: 'wasm-unsafe-eval'; worker-src data:; "
    "base-uri 'none'; form-action 'none'"
)

PATH = "lab/sandbox.html"
HEADER = f"{_POLICY}; sandbox allow-scripts; frame-ancestors 'self'"
PAGE = (
    '<!doctype html><html lang="en"><meta charset="utf-8">'
    f'<meta http-equiv="Content-Security-Policy" content="{_POLICY}">'
    f"<title>Sandbox</title><script>{_SCRIPT}</script></html>"
)
