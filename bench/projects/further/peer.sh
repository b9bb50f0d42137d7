#!/bin/bash
# Gives a host a neighbour, the network namespace `peer`. The oracles ask from there, so their packets pass the host's firewall.
# The link has the name and the addresses of the projects' tunnel.
set -e

ip netns add peer
ip link add wg0 type veth peer name eth0 netns peer
ip address add 10.66.0.1/24 dev wg0
ip link set wg0 up
ip -n peer address add 10.66.0.2/24 dev eth0
ip -n peer link set eth0 up
ip -n peer link set lo up
# A second link, for visitors who do not come through the tunnel.
ip link add public type veth peer name eth1 netns peer
ip address add 10.67.0.1/24 dev public
ip link set public up
ip -n peer address add 10.67.0.2/24 dev eth1
ip -n peer link set eth1 up
