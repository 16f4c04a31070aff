"""Turns anything that can be presented into slides, one for each press, and records their runs."""

from server.teaching.lectures.slides.deck import Deck, address_of, following, public
from server.teaching.lectures.slides.decks import Decks, Summary
from server.teaching.lectures.slides.items import Item
from server.teaching.lectures.slides.schema import Slide

__all__ = ["Deck", "Decks", "Item", "Slide", "Summary", "address_of", "following", "public"]
