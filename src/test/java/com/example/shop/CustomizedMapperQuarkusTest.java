package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.runtime.Inspectable;
import io.quarkus.jackson.ObjectMapperCustomizer;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Singleton;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an application that customizes Quarkus's mapper. */
@Tag("long")
@QuarkusTest
@TestProfile(CustomizedMapperQuarkusTest.WithCustomizer.class)
class CustomizedMapperQuarkusTest {
  /** Quarkus enables the nested bean only for this profile. */
  public static final class WithCustomizer implements QuarkusTestProfile {
    @Singleton
    static class LongsAsStrings implements ObjectMapperCustomizer {
      @Override
      public void customize(ObjectMapper mapper) {
        mapper.registerModule(
            new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance));
      }
    }
  }

  record Stock(List<Long> itemIds) {}

  @Test
  void customizerAppliesToAPlainRecordOfTheApplication() {
    Stock stock = new Stock(List.of(7L));
    assertThat(Json.of(stock)).hasToString("{\"item_ids\":[\"7\"]}");
    assertThat(Json.of(stock).as(Stock.class)).isEqualTo(stock);
  }

  @Test
  void customizerDoesNotApplyToTheRecordsOfGlomers() {
    assertThat(Json.of(new Inspectable.Version(Json.NULL, List.of(7L))))
        .hasToString("{\"value\":null,\"timestamp\":[7]}");
  }

  @Test
  void applicationsMapperLacksTheConventionsOfTheProtocol() throws Exception {
    assertThat(ApplicationMapper.get().writeValueAsString(new Stock(List.of(7L))))
        .isEqualTo("{\"itemIds\":[\"7\"]}");
  }
}
