package com.acme;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for the annotation of an extension that users may add, but that this project lacks. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Scheduled {
  String every();
}
