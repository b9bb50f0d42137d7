"""Types for the options that select seeds. New seeds are printed, so that a failure can be repeated."""

import random
import re


def seed(text: str) -> int:
    """Reads a number, or "new"."""
    return seeds("new:1")[0] if text == "new" else int(text)


def seeds(text: str) -> list[int]:
    """Reads numbers and ranges such as "7,20-29", or "new:N" for N consecutive seeds from a random start."""
    ranges = [range(int(part.split("-")[0]), int(part.split("-")[-1]) + 1) for part in drawn(text).split(",")]
    if not all(ranges):
        raise ValueError(f"{text} has an empty range")
    return [number for each in ranges for number in each]


def drawn(text: str) -> str:
    """Replaces each "new:N" with a range."""
    def draw(found: re.Match[str]) -> str:
        first = random.randrange(10_000, 1_000_000)
        chosen = f"{first}-{first + int(found[1]) - 1}"
        print(f"# seeds for {found[0]}: {chosen}", flush=True)
        return chosen

    return re.sub(r"\bnew:(\d+)", draw, text)
