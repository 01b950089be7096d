<resource-agent name="iSCSILogicalUnit">
  <parameters>
    <parameter name="implementation" required="0" unique="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="target_iqn" required="1" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="lun" required="1" unique="0">
      <content type="integer" />
    </parameter>
    <parameter name="path" required="1" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="scsi_id" required="0" unique="1">
      <content type="string" default="RESOURCE_ID" />
    </parameter>
    <parameter name="scsi_sn" required="0" unique="1">
      <content type="string" default="b3a49b7f" />
    </parameter>
    <parameter name="emulate_tpu" required="0" unique="0">
      <content type="integer" />
    </parameter>
    <parameter name="emulate_3pc" required="0" unique="0">
      <content type="integer" />
    </parameter>
    <parameter name="emulate_caw" required="0" unique="0">
      <content type="integer" />
    </parameter>
    <parameter name="vendor_id" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="product_id" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="tgt_bstype" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="tgt_bsoflags" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="tgt_bsopts" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="tgt_device_type" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="additional_parameters" required="0" unique="0">
      <content type="string" />
    </parameter>
    <parameter name="allowed_initiators" required="0" unique="0">
      <content type="string" default="" />
    </parameter>
    <parameter name="lio_iblock" required="0" unique="0">
      <content type="integer" default="0" />
    </parameter>
    <parameter name="liot_bstype" required="0" unique="0">
      <content type="string" default="block" />
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="10s" />
    <action name="stop" timeout="10s" />
    <action name="status" timeout="10s" interval="10s" depth="0" />
    <action name="monitor" timeout="10s" interval="10s" depth="0" />
    <action name="meta-data" timeout="5s" />
    <action name="validate-all" timeout="10s" />
  </actions>
</resource-agent>
