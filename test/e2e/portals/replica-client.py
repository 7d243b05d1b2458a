"""Calls the replicas with generated code. Arguments: NAME CUSTOMERS PRODUCTS PORTAL KEY."""
import json
import platform
import sys
from importlib import import_module
from pathlib import Path

import grpc

name, customers_address, products_address, portal_address, key = sys.argv[1:]
tls = grpc.ssl_channel_credentials(
    *(Path(f"{part}.pem").read_bytes() for part in ("ca", "key", "certificate"))
)
patient = {"timeout": 120}


def connect(folder, service, group="products"):
    module = f"{folder}.{service.lower()}_pb2"
    address = products_address if group == "products" else customers_address
    options = [("grpc.ssl_target_name_override", f"{group}.replica.agora")]
    stub = getattr(import_module(f"{module}_grpc"), f"{service}Stub")
    return import_module(module), stub(grpc.secure_channel(address, tls, options))


# Python's own module of this name hides the generated folder.
platform.__path__ = ["platform"]
shared = import_module("platform.rpc.shared_pb2")

pb, customers = connect("db_customers", "Customers", "customers")
wanted = {"role": "SELLER", "username_key": name}
write = shared.WriteContext(request_id=name)
request = pb.CreateAccountRequest(context=write, username=name, name=name, password_hash="x", **wanted)
account = customers.CreateAccount(request, **patient).account
request = pb.GetCredentialsRequest(context=shared.ReadContext(), **wanted)
assert customers.GetCredentials(request, **patient).account.id == account.id > 0

pb, products = connect("db_products", "Products")
price = shared.Money(amount=250, currency="USD")
write = shared.WriteContext(request_id=name)
offer = {"name": "Pen", "category": 1, "condition": pb.NEW, "price": price, "quantity": 3}
request = pb.CreateItemRequest(context=write, seller_id=account.id, **offer)
item = products.CreateItem(request, **patient).item
assert products.CreateItem(request, **patient).replayed
request = pb.GetItemsRequest(context=shared.ReadContext(), ids=[item.id])
assert [(one.price, one.quantity) for one in products.GetItems(request, **patient).items] == [(price, 3)]

pb, group = connect("replication.operator", "Group")
assert json.loads(group.GetStatus(shared.StatusRequest(), **patient).json)

pb, partners = connect("db_products.portals", "Partners")
write = shared.WriteContext(request_id=f"client-{name}")
partners.PutClient(pb.PutClientRequest(context=write, id=name, is_new=True, fields="{}"), **patient)
assert name in partners.GetClient(pb.GetRequest(id=name), **patient).json[0]

pb, consortium = connect("db_products.consortium", "Consortium")
read = shared.ReadContext()
reply = consortium.GetCatalogue(pb.TradeRead(context=read, json='{"partner": "nord"}'), **patient)
assert json.loads(reply.json)["step"] == 0, reply

feed = import_module("watch_pb2_grpc").FeedStub(grpc.insecure_channel(portal_address))
request = import_module("watch_pb2").WatchRequest()
batches = feed.Watch(request, metadata=[("x-api-key", key)], **patient)
assert any(change.key == item.id for batch in batches for change in batch.changes)
batches.cancel()

print("done")
