#!/bin/sh
mkdir -p "$2/bin" && touch "$2/bin/app"
