"""Lectures: running orders, their slides, and the halls in which they are given.

A hall's wall, console and phones connect to the Socket.IO namespace `/hall`. Each gets a complete document
whenever that changes, and `documents.py` alone decides what a screen may know. The wall gets the next slides
before it shows them, and the lessons are public, so a hall isn't made for exams.

Every message is safe to send twice. A press names the picture that it was made on, and a phone's answer
replaces its earlier one. Both are stored before anybody hears of them. The speaker's secret is the token in
their cookie or frame, and a hall checks its hash on every press.
"""
