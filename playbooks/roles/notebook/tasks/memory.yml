- when: jupyter_memory?string == "auto"
  block:
    - name: read the size of the memory
      command: grep MemTotal /proc/meminfo
      register: notebook_meminfo
      changed_when: false
      check_mode: false

    - name: note the size of the memory
      set_fact:
        notebook_host_memory: ${(notebook_meminfo.stdout?word_list[1]?number / 1024)?floor}
