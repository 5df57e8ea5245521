# No color at all: bold, underlined and reversed text. Selected automatically with NO_COLOR=1 and on terminals without color.
name: plain
dark: true
ansi: true
primary: ansi_default
secondary: ansi_default
accent: ansi_default
foreground: ansi_default
background: ansi_default
surface: ansi_default
panel: ansi_default
boost: ansi_default
success: ansi_default
warning: ansi_default
error: ansi_default
variables:
  tone-leader: ansi_default
  tone-learner: ansi_default
  tone-dim: ansi_default
  on-loud: ansi_default
  loud-style: reverse
  bar: ansi_default
  cursor: ansi_default
  cursor-style: reverse
  cursor-blurred: ansi_default
  cursor-blurred-style: underline
  scrollbar: ansi_default
  scrollbar-background: ansi_default
