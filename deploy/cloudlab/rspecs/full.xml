<!-- Made by profile.py a464d6c7a475f1c937bc04775670911aa263689a5ab46a908cfb7d2004899d44 -->
<rspec xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns="http://www.geni.net/resources/rspec/3" xmlns:client="http://www.protogeni.net/resources/rspec/ext/client/1" xmlns:emulab="http://www.protogeni.net/resources/rspec/ext/emulab/1" xmlns:jacks="http://www.protogeni.net/resources/rspec/ext/jacks/1" xsi:schemaLocation="http://www.geni.net/resources/rspec/3 http://www.geni.net/resources/rspec/3/request.xsd" type="request">
  <rspec_tour xmlns="http://www.protogeni.net/resources/rspec/ext/apt-tour/1">
    <description type="markdown">A marketplace that keeps selling when machines die, each of its processes on a machine of its
own. The README in `deploy/cloudlab` explains how to buy something, kill machines and collect
results.</description>
    <instructions type="markdown">Wait until the startup services have finished, which takes some minutes. Then log in to `client`:

    /var/lib/agora/agora status
    /var/lib/agora/agora seed
    /var/lib/agora/agora buyer

If something is missing, `/var/lib/agora/state` says why on each machine.
</instructions>
  </rspec_tour>
  <link client_id="lan">
    <interface_ref client_id="customers-0:lan"/>
    <interface_ref client_id="customers-1:lan"/>
    <interface_ref client_id="customers-2:lan"/>
    <interface_ref client_id="customers-3:lan"/>
    <interface_ref client_id="customers-4:lan"/>
    <interface_ref client_id="products-0:lan"/>
    <interface_ref client_id="products-1:lan"/>
    <interface_ref client_id="products-2:lan"/>
    <interface_ref client_id="products-3:lan"/>
    <interface_ref client_id="products-4:lan"/>
    <interface_ref client_id="seller-0:lan"/>
    <interface_ref client_id="seller-1:lan"/>
    <interface_ref client_id="seller-2:lan"/>
    <interface_ref client_id="seller-3:lan"/>
    <interface_ref client_id="buyer-0:lan"/>
    <interface_ref client_id="buyer-1:lan"/>
    <interface_ref client_id="buyer-2:lan"/>
    <interface_ref client_id="buyer-3:lan"/>
    <interface_ref client_id="payment:lan"/>
    <interface_ref client_id="client:lan"/>
    <link_type name="lan"/>
    <emulab:best_effort enabled="true"/>
  </link>
  <node client_id="customers-0" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="customers-0:lan">
      <ip address="10.10.1.1" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="customers-0-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="customers-1" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="customers-1:lan">
      <ip address="10.10.1.2" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="customers-1-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="customers-2" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="customers-2:lan">
      <ip address="10.10.1.3" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="customers-2-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="customers-3" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="customers-3:lan">
      <ip address="10.10.1.4" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="customers-3-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="customers-4" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="customers-4:lan">
      <ip address="10.10.1.5" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="customers-4-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="products-0" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="products-0:lan">
      <ip address="10.10.1.11" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="products-0-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="products-1" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="products-1:lan">
      <ip address="10.10.1.12" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="products-1-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="products-2" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="products-2:lan">
      <ip address="10.10.1.13" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="products-2-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="products-3" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="products-3:lan">
      <ip address="10.10.1.14" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="products-3-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="products-4" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="products-4:lan">
      <ip address="10.10.1.15" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="products-4-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="seller-0" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="seller-0:lan">
      <ip address="10.10.1.21" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="seller-0-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="seller-1" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="seller-1:lan">
      <ip address="10.10.1.22" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="seller-1-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="seller-2" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="seller-2:lan">
      <ip address="10.10.1.23" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="seller-2-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="seller-3" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="seller-3:lan">
      <ip address="10.10.1.24" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="seller-3-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="buyer-0" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="buyer-0:lan">
      <ip address="10.10.1.31" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="buyer-0-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="buyer-1" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="buyer-1:lan">
      <ip address="10.10.1.32" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="buyer-1-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="buyer-2" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="buyer-2:lan">
      <ip address="10.10.1.33" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="buyer-2-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="buyer-3" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="buyer-3:lan">
      <ip address="10.10.1.34" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="buyer-3-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="payment" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="payment:lan">
      <ip address="10.10.1.41" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="payment-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <node client_id="client" exclusive="false">
    <sliver_type name="emulab-xen">
      <disk_image name="urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD"/>
      <emulab:xen cores="2" ram="4096"/>
    </sliver_type>
    <interface client_id="client:lan">
      <ip address="10.10.1.51" netmask="255.255.255.0" type="ipv4"/>
    </interface>
    <services>
      <execute shell="bash" command="/local/repository/deploy/cloudlab/bootstrap.sh"/>
    </services>
    <emulab:blockstore name="client-data" mountpoint="/var/lib/agora" class="local" size="20GB" placement="any"/>
  </node>
  <data_set xmlns="http://www.protogeni.net/resources/rspec/ext/profile-parameters/1">
    <data_item name="emulab.net.parameter.preset">full</data_item>
    <data_item name="emulab.net.parameter.customers">0</data_item>
    <data_item name="emulab.net.parameter.products">0</data_item>
    <data_item name="emulab.net.parameter.sellers">0</data_item>
    <data_item name="emulab.net.parameter.buyers">0</data_item>
    <data_item name="emulab.net.parameter.groups">1</data_item>
    <data_item name="emulab.net.parameter.kind">virtual</data_item>
    <data_item name="emulab.net.parameter.hardware"></data_item>
    <data_item name="emulab.net.parameter.speed">0</data_item>
    <data_item name="emulab.net.parameter.image">urn:publicid:IDN+emulab.net+image+emulab-ops//UBUNTU24-64-STD</data_item>
    <data_item name="emulab.net.parameter.disk">20</data_item>
  </data_set>
</rspec>
