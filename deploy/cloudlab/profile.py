"""A marketplace that keeps selling when machines die, each of its processes on a machine of its
own. The README in `deploy/cloudlab` explains how to buy something, kill machines and collect
results.

Instructions:
Wait until the startup services have finished, which takes some minutes. Then log in to `client`:

    /var/lib/agora/agora status
    /var/lib/agora/agora seed
    /var/lib/agora/agora buyer

If something is missing, `/var/lib/agora/state` says why on each machine.
"""

import geni.portal as portal
import geni.rspec.pg as pg
# Adds LAN.best_effort and Node.Blockstore.
import geni.rspec.emulab  # pylint: disable=unused-import

# In each group: how many machines in the presets, which numbers are possible, and the last part of
# the first address (10.10.1.x). bootstrap.sh reads the names and the addresses from the manifest.
REPLICAS = [1, 3, 5, 7]
SERVERS = list(range(1, 10))
GROUPS = [
    # parameter, name, small, full, possible, address
    ("customers", "customers", 3, 5, REPLICAS, 1),
    ("products", "products", 3, 5, REPLICAS, 11),
    ("sellers", "seller", 2, 4, SERVERS, 21),
    ("buyers", "buyer", 2, 4, SERVERS, 31),
]
SINGLE = [("payment", 41), ("client", 51)]

context = portal.Context()
context.defineParameter(
    "preset", "Size", portal.ParameterType.STRING, "small",
    [("small", "small: 12 machines"), ("full", "full: 20 machines")])
for parameter, _, small, full, possible, _ in GROUPS:
    context.defineParameter(
        parameter, "Machines for " + parameter, portal.ParameterType.INTEGER, 0,
        longDescription="0: %d in the small size, %d in the full one. Possible: %s."
        % (small, full, ", ".join(map(str, possible))))
context.defineParameter(
    "groups", "Products groups", portal.ParameterType.INTEGER, 1,
    longDescription="From 1 to 8. Each has as many machines as the first.")
context.defineParameter(
    "kind", "Kind of machines", portal.ParameterType.STRING, "virtual",
    [("virtual", "virtual machines"), ("physical", "physical machines")],
    longDescription="For measurements, take physical ones.")
context.defineParameter(
    "hardware", "Hardware type", portal.ParameterType.NODETYPE, "",
    longDescription="For physical machines, such as c220g5. Nothing: any type.")
context.defineParameter(
    "speed", "Speed of the network", portal.ParameterType.INTEGER, 0,
    [(0, "any"), (1000000, "1 Gb/s"), (10000000, "10 Gb/s"), (25000000, "25 Gb/s")])
context.defineParameter(
    "image", "Disk image", portal.ParameterType.IMAGE,
    "urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD",
    longDescription="Debian or Ubuntu.")
context.defineParameter(
    "disk", "Disk space for data, in GB", portal.ParameterType.INTEGER, 20,
    longDescription="On each machine, mounted at /var/lib/agora. From 10 to 200.")
params = context.bindParameters()


def refuse(message, *names):
    context.reportError(portal.ParameterError(message, list(names)))


machines = []
for parameter, name, small, full, possible, address in GROUPS:
    count = getattr(params, parameter) or (full if params.preset == "full" else small)
    if count not in possible:
        refuse("%d machines for %s are not possible. Choose one of: %s."
               % (count, parameter, ", ".join(map(str, possible))), parameter)
    machines += [("%s-%d" % (name, number), address + number) for number in range(count)]
    if name == "products":
        machines += [("products%d-%d" % (group, number), 101 + 10 * group + number)
                     for group in range(2, min(params.groups, 8) + 1) for number in range(count)]
machines += SINGLE
if not 1 <= params.groups <= 8:
    refuse("Choose from 1 to 8 products groups.", "groups")
if params.hardware and params.kind == "virtual":
    refuse("Only physical machines have a hardware type.", "hardware", "kind")
if "," in params.hardware:
    refuse("Choose a single hardware type.", "hardware")
if not 10 <= params.disk <= 200:
    refuse("Choose from 10 to 200 GB.", "disk")
context.verifyParameters()

request = context.makeRequestRSpec()
lan = request.LAN("lan")
if params.speed:
    lan.bandwidth = params.speed
else:
    # CloudLab would otherwise reserve bandwidth, and may not find enough.
    lan.best_effort = True
for name, address in machines:
    if params.kind == "virtual":
        node = request.XenVM(name)
        node.cores = 2
        node.ram = 4096
    else:
        node = request.RawPC(name)
        node.hardware_type = params.hardware or None
    node.disk_image = params.image
    node.Blockstore(name + "-data", "/var/lib/agora").size = "%dGB" % params.disk
    lan.addInterface(
        node.addInterface("lan", pg.IPv4Address("10.10.1.%d" % address, "255.255.255.0")))
    # CloudLab clones the repository of the profile to this folder, at the same commit.
    node.addService(pg.Execute("bash", "/local/repository/deploy/cloudlab/bootstrap.sh"))
context.printRequestRSpec(request)
