/** Step execution in activities: dispatch, heartbeats, run logs and failure handling. */
@NullMarked
package dev.kubeone.activities.run;

import org.jspecify.annotations.NullMarked;
