# A STAND-IN for fisher, which can only install itself.
function fisher
    curl -fsSL --create-dirs -o ~/.config/fish/functions/fisher.fish https://raw.githubusercontent.com/fisher.fish
end
