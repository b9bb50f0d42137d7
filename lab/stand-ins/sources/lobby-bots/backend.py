"""Builds the stand-in's wheel without setuptools, which pip would have to download."""

from pathlib import Path
from zipfile import ZipFile

WHEEL = "xpartamupp-1-py3-none-any.whl"
FILES = {
    "METADATA": "Metadata-Version: 2.1\nName: xpartamupp\nVersion: 1\n",
    "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "RECORD": "",
    "entry_points.txt": "[console_scripts]\n" + "".join(f"{name} = xpartamupp.bot:main\n" for name in ("xpartamupp", "echelon", "modbot")),
}


def build_wheel(directory: str, *_: object, **__: object) -> str:
    with ZipFile(Path(directory, WHEEL), "w") as wheel:
        wheel.write("bot.py", "xpartamupp/bot.py")
        for name in ("lobby_ranking", "lobby_moderation_db"):
            wheel.write("database.py", f"xpartamupp/{name}.py")
        for name, text in FILES.items():
            wheel.writestr(f"xpartamupp-1.dist-info/{name}", text)
    return WHEEL
