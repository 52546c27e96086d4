package dev.kubeone.model.etcd;

import java.util.List;

/**
 * The alarms that were disarmed.
 *
 * @param warnings why an alarm is likely to be raised again
 */
public record Disarmed(List<EtcdAlarm> alarms, List<String> warnings) {
    public Disarmed {
        alarms = List.copyOf(alarms);
        warnings = List.copyOf(warnings);
    }
}
