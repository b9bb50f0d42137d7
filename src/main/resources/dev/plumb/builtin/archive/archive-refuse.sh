# For a file that appeared after the probe.

refuse() { no "$2 cannot be packed"; }
