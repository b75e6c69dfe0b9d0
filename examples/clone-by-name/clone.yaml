# Clones a template by name. Requires only ansible-core:
#
#   ansible-playbook clone.yaml -e hub_url=http://127.0.0.1:8080 -e pve_url=https://pve1:8006 \
#     -e template=ubuntu-24.04 -e channel=stable -e node=pve1 -e clone=web-1
#
# Set PVE_TOKEN (user@realm!name=secret) in the environment, and HUB_TOKEN if Template Hub requires authentication.
- name: Clone a template by name
  hosts: localhost
  gather_facts: false
  vars:
    channel: latest
    # The cluster's CA certificate. Also set `hub_ca` if the system does not trust Template Hub's certificate.
    pve_ca: /etc/pve/pve-root-ca.pem
    hub_headers: "{{ {'Authorization': 'Bearer ' ~ lookup('env', 'HUB_TOKEN')} if lookup('env', 'HUB_TOKEN') else {} }}"
  module_defaults:
    ansible.builtin.uri:
      ca_path: '{{ pve_ca }}'
      headers:
        Authorization: "PVEAPIToken={{ lookup('env', 'PVE_TOKEN') }}"
  tasks:
    - name: Call the APIs
      # Verbose output would include the tokens in the request headers.
      no_log: true
      block:
        - name: Resolve the template on the node
          ansible.builtin.uri:
            url: '{{ hub_url }}/api/families/{{ template }}/channels/{{ channel }}?node={{ node }}'
            ca_path: '{{ hub_ca | default(omit) }}'
            headers: '{{ hub_headers }}'
          register: found

        - name: Get a free VMID
          ansible.builtin.uri:
            url: '{{ pve_url }}/api2/json/cluster/nextid'
          register: free

        - name: Clone the template
          ansible.builtin.uri:
            url: '{{ pve_url }}/api2/json/nodes/{{ found.json.node }}/qemu/{{ found.json.vmid }}/clone'
            method: POST
            body_format: form-urlencoded
            body:
              newid: '{{ free.json.data }}'
              name: '{{ clone }}'
              target: '{{ node }}'
          register: task
          changed_when: true

        - name: Wait for the clone task
          ansible.builtin.uri:
            url: '{{ pve_url }}/api2/json/nodes/{{ found.json.node }}/tasks/{{ task.json.data }}/status'
          register: done
          until: done.json.data.status == 'stopped'
          failed_when: done.json.data.exitstatus | default('OK') != 'OK'
          retries: 600
          delay: 1
      rescue:
        - name: Report the error without the request headers
          no_log: false
          ansible.builtin.fail:
            msg: "{{ ansible_failed_result.msg | default('') }} {{ ansible_failed_result.json | default('') }}"

    - name: Print the VMID
      ansible.builtin.debug:
        msg: 'VMID {{ free.json.data }} is a clone of {{ found.json.vmid }}, version {{ found.json.version }}'
