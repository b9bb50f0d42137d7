# The three hosts that `plumb lab up` creates on this machine.
cluster:
  children:
    etcd:
      hosts:
        node0:
        node1:
        node2:
    docker:
      hosts:
        node0:
        node1:
        node2:
    zookeeper:
      hosts:
        node0:
        node1:
        node2:
    mesos_master:
      hosts:
        node0:
        node1:
        node2:
    mesos_agent:
      hosts:
        node0:
        node1:
        node2:
    mesos_framework:
      hosts:
        node0:
    proxy:
      hosts:
        node0:
        node1:
        node2:
  hosts:
    node0:
      ansible_host: 192.168.199.108
    node1:
      ansible_host: 192.168.199.109
    node2:
      ansible_host: 192.168.199.110
  vars:
    ansible_user: root
    ansible_ssh_private_key_file: /var/lib/plumb-lab/key
    ansible_ssh_known_hosts_file: /var/lib/plumb-lab/known_hosts
    # Without a registry: images are built on the lab's base image, and Jupyter is installed from Debian.
    base_image: lab-base:bookworm
    base_image_source: import
    base_image_path: /srv/lab-base
    jupyter_from: debian
    # Stand-ins, for programs that the lab cannot download. Nothing else differs from a run with the real ones.
    calicoctl_url: file:///opt/lab/stand-ins/calicoctl
    calicoctl_checksum: sha256:9a926176b005fcdaddd971b6c6f7858220f4be80a082bf0246d23cc82c2120ec
    calico_node_image: plumb-lab/calico-node:stand-in.2
    calico_node_archive: /opt/lab/images/calico-node.tar
    weave_url: file:///opt/lab/stand-ins/weave
    weave_checksum: sha256:05e8b2341d3c7fad6db48a67a87435f2b578c6efd7a65e9744200688a209ea49
    weave_images: [plumb-lab/weave:stand-in]
    weave_archive: /opt/lab/images/weave.tar
    mesos_master_url: file:///opt/lab/stand-ins/mesos-master
    mesos_master_checksum: sha256:c319dd38c41e66e22b3de19867161e2242e1be6593eac9f395134b6e8113c1b0
    mesos_agent_url: file:///opt/lab/stand-ins/mesos-agent
    mesos_agent_checksum: sha256:08c6e68606df89efba7672ed21b603f32aa8e8be1be516a24ea82259c075b046
    mesos_agent_on_cgroup_v2: true
    # For the command that a run prints at its end.
    notebook_run_command: plumb lab ssh node0
