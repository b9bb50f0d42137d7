doc: Enables or disables a site of nginx.
args:
  name:
    doc: The site's file in /etc/nginx/sites-available.
    example: intranet
  state:
    type: [enabled, disabled]
    default: enabled
    doc: Whether nginx serves the site.
    example: disabled
vars:
  link: /etc/nginx/sites-enabled/${name}
probes:
  available: {stat: "/etc/nginx/sites-available/${name}"}
  enabled: {stat: "${link}"}
requires:
  - that: available.exists || state == "disabled"
    message: There is no site /etc/nginx/sites-available/${name}. Copy it there first.
properties:
  site:
    now: enabled.exists?then("enabled", "disabled")
    wanted: state
    steps:
      - run: [ln, --symbolic, "../sites-available/${name}", "${link}"]
        when: state == "enabled"
      - run: [rm, "${link}"]
        when: state == "disabled"
footprint:
  - needs: /etc/nginx/sites-available/${name}
  - link: ${link}
    to: /etc/nginx/sites-available/${name}
    when: state == "enabled"
  - removes: ${link}
    when: state == "disabled"
