#!/bin/sh
# Cargo starts this script with the command line of rustc, once for each crate. The script changes
# how crates are compiled for WebAssembly, so that the user's manifest can stay as it is.

case " $* " in
  *" --target wasm32-wasip1-threads "*) ;;
  *) exec "$@" ;; # A build script or a macro, which runs on this machine
esac

# The module must not depend on the directories of this machine, because its hash identifies the
# code. Cargo passes --cap-lints for the crates that it has downloaded.
case " $* " in
  *" --cap-lints "*) set -- "$@" --remap-path-prefix "$CARGO_MANIFEST_DIR=/crates/$CARGO_PKG_NAME" ;;
  *) set -- "$@" --remap-path-prefix "${GLOMERS_WORKSPACE:-.}=." ;;
esac

# The user's rustflags are meant for this machine's linker and processor. Cargo may pass an option
# as two words, so "-C" is first joined with its value.
option=
for argument; do
  shift
  argument=$option$argument
  option=
  case $argument in
    -C) option=-C ;;
    -Clink-arg*=-fuse-ld=* | -Clink-arg*=-Wl,* | -Clink-arg*=--ld-path=* | -Ctarget-cpu=*) ;;
    -Clinker=*) case $argument in *lld | *wasm-ld) set -- "$@" "$argument" ;; esac ;;
    *) set -- "$@" "$argument" ;;
  esac
done

# RustEdits.java calls this function to give the node its working directory.
set -- "$@" -Clink-arg=--export=chdir

# Stable rustc tells a crate that the target has atomic instructions only if RUSTC_BOOTSTRAP names
# that crate. The two crates below otherwise assume that a sleeping thread cannot be woken.
case "$CARGO_CRATE_NAME $CARGO_PKG_VERSION" in
  "tokio "*)
    export RUSTC_BOOTSTRAP=tokio
    # These features need sockets, signals or child processes, or merely replace the locks of std.
    for argument; do
      shift
      case $argument in
        'feature="net"' | 'feature="process"' | 'feature="signal"' | 'feature="parking_lot"' | 'feature="full"')
          set -- "$@" glomers_removed_feature ;;
        *) set -- "$@" "$argument" ;;
      esac
    done
    set -- "$@" --cfg tokio_unstable # Permits stdin and the multi-threaded runtime
    ;;
  "parking_lot_core 0.9."[1-9][0-9]*)
    export RUSTC_BOOTSTRAP=parking_lot_core
    set -- "$@" --cfg 'feature="nightly"'
    ;;
esac
exec "$@"
