package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MessageTypeTest {
  record Add() {}

  record ListCommittedOffsetsOk() {}

  record TxnBody() {}

  @Test
  void messageTypeIsTheRecordNameInSnakeCase() {
    assertThat(MessageType.of(Add.class)).isEqualTo("add");
    assertThat(MessageType.of(ListCommittedOffsetsOk.class)).isEqualTo("list_committed_offsets_ok");
  }

  @Test
  void messageTypeOmitsTheBodySuffixOfTheRecordName() {
    assertThat(MessageType.of(TxnBody.class)).isEqualTo("txn");
  }
}
