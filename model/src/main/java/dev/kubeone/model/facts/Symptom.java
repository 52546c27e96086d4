package dev.kubeone.model.facts;

/**
 * Something that does not work in a running cluster, whatever its cause.
 *
 * @param id the same from look to look, and of no other symptom
 * @param what a sentence, with the reason where the cluster gives one
 * @param next what a person can do
 */
public record Symptom(String id, String what, String next) {}
