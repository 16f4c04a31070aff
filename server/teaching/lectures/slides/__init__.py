"""Turns anything that can be presented into slides, one for each press, and records their runs."""

from server.lectures.slides.deck import Deck, address_of, following, public
from server.lectures.slides.decks import Decks, Summary
from server.lectures.slides.items import Item
from server.lectures.slides.schema import Slide

__all__ = ["Deck", "Decks", "Item", "Slide", "Summary", "address_of", "following", "public"]
