package dev.kubeone.model.facts;

/**
 * A malfunction in a running cluster, regardless of its cause.
 *
 * @param id unique, and stable across observations
 * @param what a description, including the reason if the cluster reports one
 * @param next the suggested action
 */
public record Symptom(String id, String what, String next) {}
