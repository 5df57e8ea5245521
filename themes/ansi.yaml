# The terminal's own sixteen colors and its own, dark background. The default on 16-color terminals.
name: ansi
dark: true
ansi: true
primary: ansi_bright_blue
secondary: ansi_bright_cyan
accent: ansi_bright_cyan
foreground: ansi_default
background: ansi_default
surface: ansi_default
panel: ansi_default
boost: ansi_default
success: ansi_bright_green
warning: ansi_bright_yellow
error: ansi_bright_red
variables:
  tone-leader: ansi_bright_cyan
  tone-learner: ansi_bright_magenta
  tone-dim: ansi_default
  on-loud: ansi_black
  bar: ansi_default
  cursor: ansi_default
  cursor-style: reverse
  cursor-blurred: ansi_default
  cursor-blurred-style: underline
  scrollbar: ansi_bright_black
  scrollbar-background: ansi_default
