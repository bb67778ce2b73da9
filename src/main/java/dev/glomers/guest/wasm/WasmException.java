package dev.glomers.guest.wasm;

import dev.glomers.support.error.UserError;

/** A module cannot be built, loaded or run. The message tells the user why. */
public final class WasmException extends UserError {
  private static final long serialVersionUID = 1L;

  public WasmException(String message) {
    super(message);
  }
}
