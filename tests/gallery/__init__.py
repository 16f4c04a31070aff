"""Contact sheets of the app's screens, and the reference pictures. See docs/testing.md."""
