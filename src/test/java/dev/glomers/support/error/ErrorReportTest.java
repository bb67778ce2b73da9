package dev.glomers.support.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.StorageException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorReportTest {
  @Test
  void typeMarksAMistakeOfTheUserEvenAsACause() {
    String message = "any wording";
    for (RuntimeException mistake :
        List.of(
            new UserError(message),
            new InvalidSettingException(message),
            new StorageException(message))) {
      assertThat(ErrorReport.userMessage(new IllegalStateException("wrapper", mistake)))
          .contains(message);
    }
  }

  @Test
  void userCodeRejectsASettingByNamingItFirst() {
    for (String message : List.of("glomers.size: odd", "GLOMERS_SIZE: odd", "--size: odd")) {
      assertThat(ErrorReport.userMessage(new IllegalArgumentException(message))).contains(message);
    }
  }

  @Test
  void anyOtherExceptionIsABug() {
    assertThat(ErrorReport.userMessage(new IllegalArgumentException("bad glomers.size"))).isEmpty();
    assertThat(ErrorReport.userMessage(new IllegalStateException())).isEmpty();
  }
}
