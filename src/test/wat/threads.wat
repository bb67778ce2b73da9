;; A guest with threads, for ThreadsTest. The first byte of stdin selects what it does. It writes
;; its results to stdout as single bytes.
(module
  (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (import "wasi" "thread-spawn" (func $spawn (param i32) (result i32)))
  (import "env" "memory" (memory 1 1 shared))

  ;; Each thread must see its own value, as it does with its stack pointer.
  (global $own (mut i32) (i32.const 0))

  ;; Address 0 describes a buffer of one byte at address 8. Address 12 takes the size of a call.
  (data (i32.const 0) "\08\00\00\00\01\00\00\00")
  (global $counter i32 (i32.const 16))
  (global $finished i32 (i32.const 20))

  (func $print (param $byte i32)
    (i32.store8 (i32.const 8) (local.get $byte))
    (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 12))))

  ;; Adds 50 to the counter. Its load and its store are separate, so it can lose updates.
  (func $count (local $done i32)
    (loop $next
      (i32.atomic.store (global.get $counter)
        (i32.add (i32.atomic.load (global.get $counter)) (i32.const 1)))
      (local.set $done (i32.add (local.get $done) (i32.const 1)))
      (br_if $next (i32.lt_u (local.get $done) (i32.const 50)))))

  (func (export "wasi_thread_start") (param $id i32) (param $command i32)
    (if (i32.eq (local.get $command) (i32.const 0x74)) (then unreachable)) ;; t: trap
    (global.set $own (i32.const 99))
    (call $count)
    (i32.atomic.store (global.get $finished) (i32.const 1))
    (drop (memory.atomic.notify (global.get $finished) (i32.const 1))))

  (func (export "_start") (local $command i32)
    (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 12)))
    (local.set $command (i32.load8_u (i32.const 8)))
    (if (i32.eq (local.get $command) (i32.const 0x77)) ;; w: wait 5 ms for nobody
      (then
        (call $print
          (memory.atomic.wait32 (global.get $finished) (i32.const 0) (i64.const 5000000)))
        (return)))
    (global.set $own (i32.const 7))
    (drop (call $spawn (local.get $command)))
    (call $count)
    (if (i32.eq (local.get $command) (i32.const 0x73)) ;; s: spin until the thread has finished
      (then (loop $again (br_if $again (i32.eqz (i32.atomic.load (global.get $finished)))))))
    (drop (memory.atomic.wait32 (global.get $finished) (i32.const 0) (i64.const -1)))
    (call $print (i32.atomic.load (global.get $counter)))
    (call $print (global.get $own))))
