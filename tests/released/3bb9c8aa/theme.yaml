# Calm and dark: the default.
name: dark
dark: true
primary: "#5fa8d3"
secondary: "#7a8fa6"
accent: "#5fa8d3"
foreground: "#d5dce4"
background: "#12161b"
surface: "#181d24"
panel: "#1f262f"
success: "#7fb985"
warning: "#e5b567"
error: "#f58288"
variables:
  tone-leader: "#8cd0ff"
  tone-learner: "#c3a6ff"
  tone-dim: "#99a2ab"
  bar: "#1b222a"
  cursor: "#2c333a"
  cursor-blurred: "#242a30"
