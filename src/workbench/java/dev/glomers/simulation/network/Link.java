package dev.glomers.simulation.network;

/** One direction of the connection between a sender and a receiver, given by their IDs. */
record Link(String src, String dest) {}
