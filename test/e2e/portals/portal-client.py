"""A business's program that knows only portals.proto. Arguments: ADMIN ORDER BROKER KEY PREFIX."""
import json
import queue
import sys

import grpc
import paho.mqtt.client as mqtt

import portals_pb2 as pb
import portals_pb2_grpc as stubs

admin_address, order_address, broker, key, prefix = sys.argv[1:]
auth = {"metadata": [("x-api-key", key)]}
admin = stubs.AdminPortalStub(grpc.insecure_channel(admin_address))
orders = stubs.OrderPortalStub(grpc.insecure_channel(order_address))
cid, pid, oid = (prefix + name for name in ("client", "pen", "order"))


def ok(reply):
    assert reply.error == 0, reply


def expect(found, wanted):
    assert found == wanted, f"{found} instead of {wanted}"


ok(admin.CreateClient(pb.Client(CID=cid, data='{"name": "João"}'), **auth))
pen = {"name": "Caneta", "price": "2.5", "quantity": "8"}
ok(admin.CreateProduct(pb.Product(PID=pid, data=json.dumps(pen)), **auth))

heard = queue.Queue()
version = [mqtt.CallbackAPIVersion.VERSION1] if hasattr(mqtt, "CallbackAPIVersion") else []
subscriber = mqtt.Client(*version)
subscriber.username_pw_set("business", key)
subscriber.on_connect = lambda client, *_: client.subscribe([("clients", 0), ("orders", 1)])
subscriber.on_message = lambda _, __, message: heard.put(json.loads(message.payload))
host, port = broker.split(":")
subscriber.connect(host, int(port))
subscriber.loop_start()


latest = {}


def next_about(wanted):
    """What changes while the present state is read arrives twice (N2), so repeats are skipped."""
    while (message := heard.get(timeout=120))["key"] != wanted or message == latest.get(wanted):
        pass
    latest[wanted] = message
    return message


# It has subscribed late, and gets the present state.
expect(next_about(cid), {"op": "ADD", "key": cid, "data": {"CID": cid, "name": "João"}})

lines = json.dumps([{"id": pid, "quantity": "3"}])
ok(orders.CreateOrder(pb.Order(OID=oid, CID=cid, data=lines), **auth))
expect(next_about(oid)["op"], "ADD")
expect(orders.CreateOrder(pb.Order(OID=oid, CID=cid, data=lines), **auth).error, 409)
lines = json.dumps({"products": [{"PID": pid, "quantity": 4}]})
ok(orders.UpdateOrder(pb.Order(OID=oid, CID=cid, data=lines), **auth))
expect(next_about(oid)["data"]["total"], 10)
order = json.loads(orders.RetrieveOrder(pb.ID(ID=oid), **auth).data)
expect(order["products"], [{"PID": pid, "name": "Caneta", "price": 2.5, "quantity": 4}])
expect([one.OID for one in orders.RetrieveClientOrders(pb.ID(ID=cid), **auth)], [oid])
ok(orders.DeleteOrder(pb.ID(ID=oid), **auth))
expect(next_about(oid)["op"], "DELETE")
expect(json.loads(admin.RetrieveProduct(pb.ID(ID=pid), **auth).data)["quantity"], 8)

ok(admin.UpdateProduct(pb.Product(PID=pid, data=json.dumps({**pen, "price": 3})), **auth))
ok(admin.DeleteProduct(pb.ID(ID=pid), **auth))
ok(admin.UpdateClient(pb.Client(CID=cid, data='{"name": "Maria"}'), **auth))
ok(admin.DeleteClient(pb.ID(ID=cid), **auth))
for op in ["UPDATE", "DELETE"]:
    expect(next_about(cid), {"op": op, "key": cid, "data": {"CID": cid, "name": "Maria"}})
expect(admin.RetrieveClient(pb.ID(ID=cid), **auth), pb.Client(CID="0"))
print("done")
