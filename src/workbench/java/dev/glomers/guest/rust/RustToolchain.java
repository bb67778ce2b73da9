package dev.glomers.guest.rust;

import java.util.Optional;

/**
 * What {@code rustc} says about itself.
 *
 * @param version the output of {@code rustc --version}
 * @param sysroot the directory of the installation
 * @param hasTarget whether the installation has the library for {@link #TARGET}
 */
record RustToolchain(String version, String sysroot, boolean hasTarget) {
  static final String TARGET = "wasm32-wasip1-threads";

  /** Returns why this toolchain cannot build a module for the simulator, with the cure. */
  Optional<String> findProblem() {
    boolean isOfRustup = sysroot.contains("/toolchains/");
    String installRustup =
        ("install Rust from https://rustup.rs, put it before %s on the PATH, and run rustup target"
                + " add %s")
            .formatted(sysroot, TARGET);
    if (version.startsWith("rustc 1.94.0")) {
      // See https://github.com/rust-lang/rust/issues/153475.
      return Optional.of(
          "Rust 1.94.0 cannot start a thread in WebAssembly, which 1.94.1 has fixed: "
              + (isOfRustup ? "run rustup update" : installRustup));
    } else if (!hasTarget) {
      return Optional.of(
          "the simulator needs Rust's library for WebAssembly: "
              + (isOfRustup
                  ? "run rustup update, and rustup target add " + TARGET
                  : installRustup));
    }
    return Optional.empty();
  }
}
