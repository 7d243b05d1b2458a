"""Calls the replicas with the names of a release. Arguments: RELEASE CUSTOMERS PRODUCTS PORTAL KEY."""
import json
import platform
import sys
from importlib import import_module
from pathlib import Path

import grpc

release, customers_address, products_address, portal_address, key = sys.argv[1:]
stands_alone = release in ("0.1.0", "0.2.0")
tls = grpc.ssl_channel_credentials(
    *(Path(f"{name}.pem").read_bytes() for name in ("ca", "key", "certificate"))
)
patient = {"timeout": 120}


def connect(folder, service, group="products"):
    name = ("" if stands_alone else f"{folder}.") + service.lower() + "_pb2"
    address = products_address if group == "products" else customers_address
    options = [("grpc.ssl_target_name_override", f"{group}.replica.agora")]
    stub = getattr(import_module(f"{name}_grpc"), f"{service}Stub")
    return import_module(name), stub(grpc.secure_channel(address, tls, options))


# Python's own module of this name hides the generated folder.
platform.__path__ = ["platform"]
shared = None if stands_alone else import_module("platform.rpc.shared_pb2")

pb, customers = connect("db_customers", "Customers", "customers")
name = f"seller-{release}"
wanted = {"role": "SELLER", "username_key": name}
write = (shared or pb).WriteContext(request_id=name)
request = pb.CreateAccountRequest(context=write, username=name, name=name, password_hash="x", **wanted)
account = customers.CreateAccount(request, **patient).account
request = pb.GetCredentialsRequest(context=(shared or pb).ReadContext(), **wanted)
assert customers.GetCredentials(request, **patient).account.id == account.id > 0

pb, products = connect("db_products", "Products")
price = (shared or pb).Money(amount=250, currency="USD")
assert price.DESCRIPTOR.full_name == ("agora.products.v1.Money" if stands_alone else "agora.Money")
write = (shared or pb).WriteContext(request_id=name)
offer = {"name": "Pen", "category": 1, "condition": pb.NEW, "price": price, "quantity": 3}
request = pb.CreateItemRequest(context=write, seller_id=account.id, **offer)
item = products.CreateItem(request, **patient).item
assert products.CreateItem(request, **patient).replayed
request = pb.GetItemsRequest(context=(shared or pb).ReadContext(), ids=[item.id])
assert [(one.price, one.quantity) for one in products.GetItems(request, **patient).items] == [(price, 3)]

pb, group = connect("replication.operator", "Group")
assert json.loads(group.GetStatus((shared or pb).StatusRequest(), **patient).json)

if release != "0.1.0":
    pb, partners = connect("db_products.portals", "Partners")
    write = (shared.WriteContext if shared else pb.RequestContext)(request_id=f"client-{release}")
    partners.PutClient(pb.PutClientRequest(context=write, id=name, is_new=True, fields="{}"), **patient)
    assert name in partners.GetClient(pb.GetRequest(id=name), **patient).json[0]

    pb, consortium = connect("db_products.consortium", "Consortium")
    read = (shared.ReadContext if shared else pb.TradeReadContext)()
    reply = consortium.GetCatalogue(pb.TradeRead(context=read, json='{"partner": "nord"}'), **patient)
    assert json.loads(reply.json)["step"] == 0, reply

    feed = import_module("watch_pb2_grpc").FeedStub(grpc.insecure_channel(portal_address))
    request = import_module("watch_pb2").WatchRequest()
    batches = feed.Watch(request, metadata=[("x-api-key", key)], **patient)
    assert any(change.key == item.id for batch in batches for change in batch.changes)
    batches.cancel()

print("done")
