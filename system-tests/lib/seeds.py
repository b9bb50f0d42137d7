"""Types for the options that select seeds. New seeds are printed, so that a failure can be repeated."""

import os
import random
import re
from collections.abc import Iterable
from typing import TypeVar

Input = TypeVar("Input")


def in_turn(inputs: Iterable[Input]) -> list[Input]:
    """Returns the third of three or more like inputs that PLUMB_TURN selects, or else all."""
    listed, turn = list(inputs), os.environ.get("PLUMB_TURN")
    return listed[int(turn)::3] if turn and len(listed) >= 3 else listed


def seed(text: str) -> int:
    """Reads a number, or "new"."""
    return seeds("new:1")[0] if text == "new" else int(text)


def seeds(text: str) -> list[int]:
    """Reads numbers and ranges such as "7,20-29", or "new:N" for N consecutive seeds from a random start."""
    ranges = [range(int(part.split("-")[0]), int(part.split("-")[-1]) + 1) for part in drawn(text).split(",")]
    if not all(ranges):
        raise ValueError(f"{text} has an empty range")
    return [number for each in ranges for number in each]


def seeds_in_turn(text: str) -> list[int]:
    """A consecutive third, because generators select their variants by a seed's remainder."""
    listed = seeds(text)
    return [each for third in in_turn(range(3)) for each in listed[len(listed) * third // 3:len(listed) * (third + 1) // 3]] or listed


def drawn(text: str) -> str:
    """Replaces each "new:N" with a range, which PLUMB_SEED can fix."""
    def draw(found: re.Match[str]) -> str:
        first, count = random.Random(os.environ.get("PLUMB_SEED")).randrange(10_000, 1_000_000), int(found[1])
        chosen = str(first) if count == 1 else f"{first}-{first + count - 1}"
        print(f"# seeds for {found[0]}: {chosen}", flush=True)
        return chosen

    return re.sub(r"\bnew:(\d+)", draw, text)
