package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MessageTypeTest {
  record Add() {}

  record ListCommittedOffsetsOk() {}

  record TxnBody() {}

  @Test
  void messageTypeIsTheRecordNameInSnakeCase() {
    assertThat(Body.type(Add.class)).isEqualTo("add");
    assertThat(Body.type(ListCommittedOffsetsOk.class)).isEqualTo("list_committed_offsets_ok");
  }

  @Test
  void messageTypeOmitsTheBodySuffixOfTheRecordName() {
    assertThat(Body.type(TxnBody.class)).isEqualTo("txn");
  }
}
