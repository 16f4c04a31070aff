"""Works out the addresses under which phones might reach this server, and draws their QR codes."""

from __future__ import annotations

import io
import ipaddress
import re

import flask
import segno

from server.hosts.web.middleware import is_loopback

ONLY_THIS_COMPUTER = (
    "Phones can't reach this server, because it only listens on this computer. "
    "Start it again with --host 0.0.0.0, or count hands."
)
NO_NETWORK = (
    "This computer isn't on a network that phones can reach. Join the Wi-Fi and reload, or count hands."
)
EVERYWHERE = ("0.0.0.0", "::")
LOCAL_HOST = re.compile(r"(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])(:\d+)?")


def root_url() -> str:
    """Return the server's URL as the current request's browser knows it, ending in a slash."""
    request = flask.request
    host = request.headers.get("X-Forwarded-Host", "").partition(",")[0].strip() or request.host
    return f"{request.scheme}://{host}{request.script_root}/"


def addresses() -> tuple[list[str], str | None]:
    """Return the URLs that phones could try, the likeliest first; or none, and the reason."""
    root = root_url()
    local = LOCAL_HOST.fullmatch(root.split("/")[2])
    if local is None:
        return [root], None
    if flask.current_app.config.get("LISTENS_ON") not in EVERYWHERE:
        return [], ONLY_THIS_COMPUTER
    found = [f"http://{address}{local[1] or ''}/" for address in own_addresses()]
    return found, None if found else NO_NETWORK


def own_addresses() -> list[str]:
    """Return this computer's IPv4 addresses on its networks. Nothing is sent to find them."""
    import ifaddr  # Importing it is slow, and a server on loopback never needs it.

    # Wi-Fi and Ethernet come before the bridges and tunnels of containers and VPNs.
    adapters = sorted(ifaddr.get_adapters(), key=lambda each: not each.name.startswith(("w", "e")))
    of_each = ([str(each.ip) for each in adapter.ips if each.is_IPv4] for adapter in adapters)
    found = [own[0] for own in of_each if own]
    return [each for each in found if not is_loopback(each) and not ipaddress.ip_address(each).is_link_local]


def qr_svg(url: str) -> bytes:
    """Return a QR code, dark on white with its margin, that fills whatever box it's given."""
    # Capitals take less room, so the modules are larger. A proxy's prefix and a query need their own case.
    is_caseless = url.count("/") == 4 and "?" not in url
    code = segno.make_qr(url.upper() if is_caseless else url, error="m")
    file = io.BytesIO()
    code.save(file, kind="svg", border=4, dark="#000", light="#fff", omitsize=True, xmldecl=False)
    return file.getvalue()
